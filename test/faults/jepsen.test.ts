/**
 * For each of Jepsen's faults, a cluster that assumes that it never happens, as a protocol and as a
 * program. The search gets only the kind of fault, and has to find the form. All seeds are 1.
 */
import { describe, expect } from 'vitest';
import type { FaultName } from '../../sim/faults/index.ts';
import { catalogue } from '../../sim/load/registry/index.ts';
import { openAsWritten, subject, type Subject } from '../../sim/load/run/index.ts';
import { search } from '../../sim/pipeline/index.ts';
import { runScenario } from '../../sim/trace/index.ts';
import { slow } from '../helpers/slow.ts';
import type { Assumption } from './jepsen/assumptions.ts';
import { protocolModule } from './jepsen/protocol.ts';

const ALL = ['n1', 'n2', 'n3', 'n4', 'n5'];
const long = (fault: object) => [{ at: '1010ms', for: '1500ms', ...fault }];
const brief = (fault: object) => [{ at: '1010ms', for: '300ms', ...fault }];
const step = (by: string) => ({ 'clock-step': { nodes: 'n2', by } });
const strobe = [1, 3, 5, 7, 9, 11].map((i) => ({ at: `${i}10ms`, for: '100ms', ...step('8ms') }));

type Row = [fault: string, kind: FaultName, wrong: Assumption, byHand: object[]];

const ROWS: Row[] = [
  ['partition one', 'partition', 'a follower reaches a peer', long({ isolate: 'n2' })],
  ['partition primaries', 'partition', 'the primary reaches a peer', long({ isolate: 'n1' })],
  [
    'partition majority',
    'partition',
    'who has a peer has a majority',
    long({ 'random-halves': true }),
  ],
  [
    'majorities ring',
    'partition',
    'majorities agree on their members',
    long({ 'majorities-ring': true }),
  ],
  [
    'bridge',
    'partition',
    'who reaches all has peers that do',
    long({
      partition: [
        ['n1', 'n2'],
        ['n4', 'n5'],
      ],
    }),
  ],
  [
    'one-way partition',
    'one-way',
    'links work both ways',
    long({ 'one-way': { from: 'n2', to: ALL } }),
  ],
  ['kill one', 'kill', 'no follower restarts alone', brief({ kill: 'n2' })],
  ['kill primaries', 'kill', 'the primary never restarts alone', brief({ kill: 'n1' })],
  ['kill minority', 'kill', 'two never restart together', brief({ kill: ALL.slice(3) })],
  ['kill majority', 'kill', 'three never restart together', brief({ kill: ALL.slice(2) })],
  ['kill all', 'kill', 'all never restart together', brief({ kill: ALL })],
  ['pause one', 'pause', 'no follower pauses alone', brief({ pause: 'n2' })],
  ['pause primaries', 'pause', 'the primary never pauses alone', brief({ pause: 'n1' })],
  ['pause minority', 'pause', 'two never pause together', brief({ pause: ALL.slice(3) })],
  ['pause majority', 'pause', 'three never pause together', brief({ pause: ALL.slice(2) })],
  ['pause all', 'pause', 'all never pause together', brief({ pause: ALL })],
  ['small clock bump', 'clock', 'a clock never jumps by 1 to 5 s', brief(step('2s'))],
  ['large clock bump', 'clock-bump', 'a clock never jumps by a minute', brief(step('100s'))],
  ['clock strobe', 'clock-strobe', 'a clock jumps seldom', strobe],
  ['clock reset', 'clock', 'a slow clock is never corrected', brief(step('-500ms'))],
  [
    'packet delay',
    'delay',
    'a round trip is quick',
    long({ for: '10s', delay: { median: '140ms', shape: 'fixed' } }),
  ],
  ['packet loss', 'loss', 'no single message is lost', long({ loss: 0.05 })],
  ['packet duplication', 'duplicate', 'no message arrives twice', long({ duplicate: 0.05 })],
  [
    'packet reordering',
    'reorder',
    'messages arrive in order',
    long({ reorder: { probability: 0.1, by: '150ms' } }),
  ],
  ['file bitflip', 'corrupt', 'no stored bit flips', []],
  ['file truncation', 'corrupt', 'no file gets shorter', []],
  ['lost unsynced writes', 'crash', 'a write needs no sync', []],
];

/** A fault may look like one of another kind: a node that is down is as silent as one cut off. */
const SILENCE: FaultName[] = ['partition', 'one-way', 'loss', 'delay'];
const CLOCKS: FaultName[] = ['clock', 'clock-bump', 'clock-strobe'];
const RESEMBLES: Partial<Record<FaultName, FaultName[]>> = {
  partition: SILENCE,
  'one-way': SILENCE,
  loss: SILENCE,
  delay: [...SILENCE, 'reorder'],
  reorder: ['loss', 'delay'],
  kill: SILENCE,
  pause: [...SILENCE, 'reorder'],
  crash: [...SILENCE, 'kill'],
  corrupt: [...SILENCE, 'kill'],
  clock: ['clock-strobe'],
  'clock-bump': CLOCKS,
  'clock-strobe': CLOCKS,
};

function asProtocol(assumed: Assumption[], faults: unknown): Subject {
  const scenario = { protocol: './test/faults/jepsen/protocol.ts', cluster_config: { nodes: 5 } };
  return subject({ ...scenario, duration: '4s', faults: faults as [] }, protocolModule(assumed));
}

async function asProgram(assumed: Assumption[], faults: unknown): Promise<Subject> {
  const db = { run: './jepsen/program.ts', count: 5, env: { ASSUMED: JSON.stringify(assumed) } };
  const text = JSON.stringify({
    name: 'heartbeats',
    programs: { db },
    always: './jepsen/rules.ts',
    duration: '4s',
    faults,
  });
  const opened = await openAsWritten(text, 'test/faults/heartbeats.yaml', catalogue);
  if (!opened.ok) throw new Error(opened.problems[0]?.message);
  return opened.open;
}

describe.each([
  { name: 'a protocol', open: asProtocol, mostRuns: 5000, rightRuns: 20 },
  { name: 'a program', open: asProgram, mostRuns: 300, rightRuns: 5 },
])('$name', ({ open, mostRuns, rightRuns }) => {
  async function violationIn(assumed: Assumption[], kind: FaultName, runs: number) {
    const { found } = await search({ subject: await open(assumed, [kind]), seed: '1' }, { runs });
    return found?.violation.message ?? 'none';
  }

  slow.each(ROWS)('%s is found under the model %s', async (_, kind, wrong) => {
    expect(await violationIn([wrong], kind, mostRuns)).toContain(wrong);
  });

  const kinds = [...new Set(ROWS.map(([, kind]) => kind))];
  slow.each(kinds)(
    'passes under %s if it assumes only the absence of other faults',
    async (kind) => {
      const possible = [kind, ...(RESEMBLES[kind] ?? [])];
      const right = ROWS.filter(([, other]) => !possible.includes(other)).map(([, , one]) => one);
      expect(await violationIn(right, kind, rightRuns)).toBe('none');
    },
  );
});

slow.each(ROWS.filter(([, , , byHand]) => byHand.length > 0))(
  '%s, written by hand, breaks its own assumption and no other',
  (_, __, wrong, byHand) => {
    const violationIn = (assumed: Assumption[]) =>
      runScenario(asProtocol(assumed, byHand).prepare('1')).violation?.message ?? 'none';
    expect(violationIn([wrong])).toContain(wrong);
    expect(violationIn(ROWS.map(([, , one]) => one).filter((one) => one !== wrong))).toBe('none');
  },
);
