/** What each kind of fault is, how a search aims it, and how a story tells it, as golden files. */
import { test } from 'vitest';
import type { FaultAction } from '../../sim/engine/index.ts';
import {
  endsProcess,
  entriesOf,
  faultKinds,
  faultNames,
  faultText,
} from '../../sim/faults/index.ts';
import { isOnLinks, rowOf, writeFault, type Fault } from '../../sim/faults/index.ts';
import { expectGolden } from '../helpers/golden.ts';

/** JSON without quotes. */
const brief = (value: unknown): string => JSON.stringify(value).replaceAll('"', '');

test('each kind has its family, its end and its random faults', () => {
  const lines = Object.keys(faultKinds).flatMap((kind) => {
    const { title, ends, family, endedBy, need, form, random } = rowOf(kind) ?? {};
    return [
      `${kind}: ${title}${ends === null ? '' : `, until ${ends}`}`,
      `  ${brief({ family, endedBy, need, names: form?.names, part: random?.part })}`,
      ...(random?.faults(2) ?? []).map((planned) => `  ${brief(planned)}`),
    ];
  });
  expectGolden('fault-kinds.txt', `${lines.join('\n')}\n`);
});

test('each name of a fault model is aimed in several variants', () => {
  const hows = [
    [0, {}],
    [7, {}],
    [1234, {}],
    [65_535, { holds: true, isSlight: true }],
  ] as const;
  const lines = faultNames.flatMap((kind) => [
    `${kind}: ${brief({ isOnLinks: isOnLinks(kind), endsProcess: endsProcess(kind) })}`,
    ...new Set(
      hows.map(([variant, how]) => {
        const draft = { kind, who: 3 * variant + 1, atUs: 300_000, forUs: 25_000, ...how };
        const entries = entriesOf(draft, ['a', 'b', 'c'], ['a', 'b', 'c', 'app']);
        const more = entries.length > 3 ? `, ${entries.length} in all` : '';
        return `  ${entries.slice(0, 3).map(brief).join(' ')}${more}`;
      }),
    ),
  ]);
  expectGolden('fault-aims.txt', `${lines.join('\n')}\n`);
});

const problems = [
  'lying-fsync',
  'torn-write',
  'lose-unsynced',
  'corrupt-entry',
  'slow',
  'full',
  'failing',
];
const verbs = [
  'crash',
  'kill',
  'upgrade',
  'restart',
  'wipe',
  'destroy',
  'corrupt',
  'pause',
  'resume',
  'isolate',
  'break',
  'blackhole',
  'stall',
  'dns',
  'new-address',
  'amnesia',
  'twin',
];

/** These are told of one node and of two. */
const ofNodes: readonly object[] = [
  ...verbs.map((kind) => ({ kind })),
  { kind: 'stop', graceUs: 2000 },
  { kind: 'one-sided-break', peers: ['n3'] },
  { kind: 'dns', to: 'n3' },
  { kind: 'clock-step', byUs: -250 },
  { kind: 'clock-step', byUs: 1500 },
  ...[-5000, 0, 5000].map((ppm) => ({ kind: 'clock-drift', ppm })),
  { kind: 'byzantine', behaviours: ['silent', 'delay', 'flood', 'own'] },
];

const sides = [['n1', 'n2'], ['n4']];
const lie = {
  kind: 'lie',
  how: 'corrupt',
  message: 'n2<-n1 Vote#0123abcd',
  told: 'term=4',
  truth: 'term=3',
};
const failpoint = { kind: 'failpoint', nodes: ['n1'], before: 'write', file: '/data/*' };

const others: readonly object[] = [
  { kind: 'partition', sides },
  { kind: 'bridge', sides, bridge: ['n3'] },
  { kind: 'flapping', sides, downUs: 3000, upUs: 2000 },
  { kind: 'majorities-ring' },
  { kind: 'one-way', from: ['n1'], to: ['n2', 'n3', 'n4'] },
  { kind: 'one-way', from: ['n2', 'n3', 'n4'], to: ['n1'] },
  { kind: 'one-way', from: ['n1', 'n2'], to: ['n3', 'n4'] },
  { kind: 'one-way', from: ['n1'], to: ['n2'] },
  ...[{}, { between: ['n1', 'c1'] }].flatMap((where) => [
    ...['loss', 'duplicate', 'replay-old'].map((kind) => ({ kind, ppm: 25_000, ...where })),
    { kind: 'reorder', ppm: 25_000, byUs: 4000, ...where },
    { kind: 'delay', medianUs: 4000, shape: 'fixed', ...where },
  ]),
  ...problems.map((problem) => ({ kind: 'disk', nodes: ['n1'], problem, byUs: 4000 })),
  ...[429, 503, 502, 504, 'BUSY', 'OOM', 'cancel'].map((answer) => ({
    kind: 'error-reply',
    nodes: ['n1'],
    hit: { caller: 'n2', answer },
  })),
  {
    kind: 'error-reply',
    nodes: ['n1'],
    early: true,
    hit: { caller: 'n2', answer: 504, isEarly: true },
  },
  { kind: 'error-reply', nodes: ['n1'], http: 429, redis: 'OOM', locks: true, skip: 0, count: 2 },
  { kind: 'stop', nodes: ['n1'], graceUs: 2000, restartUs: 5000 },
  { kind: 'kill', nodes: ['n1'], before: 'write', hit: '/data/term' },
  { ...failpoint, nth: 2, effect: 'kill', withinUs: 5000 },
  { ...failpoint, nth: 1, effect: 'stall', forUs: 5000, hit: '/data/term' },
  { ...failpoint, nth: 1, effect: 'fail', hit: '/data/term' },
  { kind: 'crash', nodes: [] },
  { kind: 'majorities-ring', skipped: 'it would cut nothing' },
  ...['all', 'partitions', 'messages', 'nodes', 'clocks', 'disks', 'liars'].map((what) => ({
    kind: 'heal',
    what,
    healed: { [what === 'all' ? 'nodes' : what]: ['n1'] },
  })),
  { kind: 'heal', what: 'all', healed: {} },
  { kind: 'request', node: 'n1', command: { type: 'put', key: 'x', value: 1 } },
  { kind: 'lose', message: lie.message },
  { kind: 'repeat', message: lie.message },
  { kind: 'expire', node: 'n1', timer: 'election' },
  {
    kind: 'byzantine',
    nodes: ['n1'],
    behaviours: ['silent', 'delay', 'flood', 'own', 'forge'],
    ppm: 5000,
    to: ['n2'],
  },
  { ...lie, silence: true },
  { ...lie, how: 'delay', byUs: 4000 },
  { ...lie, field: 'term', add: 1 },
  { ...lie, field: 'term', value: 4, also: true, changed: 'term is 4 instead of 3' },
  { ...lie, instead: { type: 'Commit' }, as: 'Commit', also: true },
  { ...lie, message: 'n2<-n1', instead: { type: 'Commit' }, as: 'Commit' },
];

test('each fault has its step of a schedule, its sentence and the sentence of its end', () => {
  const faults = [
    ...ofNodes.flatMap((one) => [['n1'], ['n1', 'n2']].map((nodes) => ({ ...one, nodes }))),
    ...others,
  ];
  const lines = (faults as FaultAction[]).flatMap((fault) => {
    const end = { kind: 'end', what: fault.kind, fault };
    const texts = [faultText(fault, 4) ?? '(not told)', faultText(end, 4) ?? []].flat();
    return [brief(writeFault(fault as Fault)), ...texts.map((text) => `  ${text}`)];
  });
  expectGolden('fault-sentences.txt', `${lines.join('\n')}\n`);
});
