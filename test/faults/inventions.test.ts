/** All lies that a behaviour can tell about one message, and what the adversary remembers. */
import { expect, test } from 'vitest';
import { isEqual, EventKind } from '../../sim/engine/index.ts';
import type { Payload, PendingEvent, Plain } from '../../sim/engine/index.ts';
import { alterationBy } from '../../sim/faults/byzantine/behaviours.ts';
import { damaged } from '../../sim/faults/byzantine/edits/values.ts';
import { forge } from '../../sim/faults/byzantine/forge.ts';
import { Memory } from '../../sim/faults/byzantine/memory.ts';
import { isPosition, isSeal } from '../../sim/faults/byzantine/structure.ts';
import { adversaryOf, anyEdit, EDITS, Forger, leavesOf, Rng } from '../../sim/faults/index.ts';
import { withForgedFields } from '../../sim/faults/index.ts';
import type { BehaviourName, Part } from '../../sim/faults/index.ts';
import { oathWorld } from '../helpers/oath.ts';
import { echoWorld, inject } from '../helpers/worlds/echo.ts';
import { everyOutcome, range } from '../models/property.ts';

/** The edits that only a search uses. */
const SEARCHED = { echo: EDITS.echo, impersonate: EDITS.otherAuthor };
const signature = (signer: string) => ({ signer, tag: 7 });
const vote = (signer: string) => ({ by: signature(signer) });
const SENDER = 1;
const RECEIVER = 0;

/** The message goes from n2 to n1. `seen` has earlier messages, of n2 unless a sender is given. */
test.each<[BehaviourName | keyof typeof SEARCHED, object, [object, number?][], unknown[]]>([
  ['corrupt', { type: 'A' }, [], [null]],
  [
    'corrupt',
    { type: 'A', term: 3, ok: true, text: 'a9', none: null },
    [],
    [
      { field: 'term', value: 4 },
      { field: 'term', value: 2 },
      { field: 'ok', value: false },
      { field: 'text', value: 'a1' },
      null,
    ],
  ],
  [
    'corrupt',
    { type: 'A', to: 'n3' },
    [],
    ['n1', 'n2', 'n4'].map((value) => ({ field: 'to', value })),
  ],
  ['corrupt', { type: 'A', x: null }, [[{ type: 'A', x: 5 }]], [{ field: 'x', value: 5 }]],
  [
    'equivocate',
    { type: 'A', slot: 3, from: 'n2', digest: 'ab' },
    [],
    [{ field: 'digest', value: 'ac' }],
  ],
  [
    'equivocate',
    { type: 'A', slot: 3, from: 'n2', size: 1 },
    [
      [{ type: 'A', slot: 2, from: 'n3', size: 2 }, 2],
      [{ type: 'A', slot: 1, from: 'n3', size: 1 }, 2],
    ],
    [{ field: 'size', value: 2 }],
  ],
  ['double-vote', { type: 'A', granted: false, term: 0 }, [], [{ field: 'granted', value: true }]],
  ['double-vote', { type: 'A', digest: 'af' }, [], [{ field: 'digest', value: 'a0', also: true }]],
  [
    'replay',
    { type: 'A', x: 1 },
    [[{ type: 'A', x: 1 }], [{ type: 'A', x: 2 }], [{ type: 'A', x: 3 }, 2], [{ type: 'B', x: 4 }]],
    [
      { field: 'x', value: 2 },
      { field: 'x', value: 2, also: true },
    ],
  ],
  [
    'old-value',
    { type: 'A', x: 1, y: 1 },
    [[{ type: 'A', x: 2, y: 1 }], [{ type: 'A', x: 3 }]],
    [{ field: 'x', value: 2 }],
  ],
  [
    'stale-certificate',
    { type: 'A', proofs: [2] },
    [[{ type: 'A', proofs: null }], [{ type: 'A', proofs: [1] }]],
    [{ field: 'proofs.0', value: 1 }],
  ],
  [
    'forge',
    { type: 'A', from: 'n2', ...vote('n2') },
    [],
    ['n1', 'n3', 'n4'].map((value) => ({ field: 'by.signer', value })),
  ],
  [
    'forge',
    { type: 'A', from: 'n2' },
    [],
    ['n1', 'n3', 'n4'].map((value) => ({ field: 'from', value })),
  ],
  [
    'partial-mac',
    { type: 'A', proofs: [vote('n3')] },
    [],
    [{ field: 'proofs.0.by.tag', value: 8 }],
  ],
  ['lying-view-change', { type: 'Append', term: 1 }, [], [null]],
  [
    'lying-view-change',
    { type: 'ViewChange', prepared: [true, true], none: [] },
    [],
    [
      { instead: { type: 'ViewChange', prepared: [], none: [] } },
      { instead: { type: 'ViewChange', prepared: [true], none: [] } },
      { field: 'prepared.0', value: false },
      { field: 'prepared.1', value: false },
    ],
  ],
  [
    'bad-state-transfer',
    { type: 'Snapshot', index: 4, done: true },
    [],
    [{ field: 'done', value: false }],
  ],
  ['bad-state-transfer', { type: 'A', done: true, data: 'a' }, [], [{ field: 'data', value: 'b' }]],
  [
    'flood',
    { type: 'A', view: 1, size: 1, term: 'x' },
    [],
    [{ field: 'view', value: 2000, also: true }],
  ],
  [
    'impersonate',
    { type: 'A', from: 'n2' },
    [],
    ['n3', 'n4'].map((value) => ({ field: 'from', value })),
  ],
  [
    'echo',
    { type: 'A' },
    [
      [{ type: 'B', from: 'n1', x: 1 }, RECEIVER],
      [{ type: 'B', from: 'n1', x: 2 }, RECEIVER],
      [{ type: 'B', from: 'n3', x: 3 }, 2],
    ],
    [{ instead: { type: 'B', from: 'n2', x: 2 } }],
  ],
  [
    'invent',
    { type: 'A', view: 3 },
    [[{ type: 'B', from: 'n1', view: 1 }, RECEIVER]],
    [1, 3, 4].map((view) => ({ instead: { type: 'B', from: 'n2', view }, also: true })),
  ],
])('%s about %j', (name, payload, seen, expected) => {
  const { world } = oathWorld({ seed: 'lies', behaviours: [] });
  const adversary = adversaryOf(world);
  for (const [message, from = SENDER] of seen) adversary.memory.saw(from, message as Payload);
  adversary.memory.saw(SENDER, payload as Payload);
  const event = { kind: EventKind.message, from: SENDER, actor: RECEIVER, payload } as PendingEvent;
  const lies = everyOutcome((draw) => {
    const forger = new Forger(world, SENDER, draw);
    if (name !== 'echo' && name !== 'impersonate') return alterationBy(forger, event, name);
    return forge(forger, RECEIVER, payload as Part, SEARCHED[name]);
  });
  const texts = (all: readonly unknown[]) => new Set(all.map((lie) => JSON.stringify(lie)));
  expect(texts(lies)).toEqual(texts(expected));
});

test("another node's signed message is passed on with the type of the truth", () => {
  const { world } = oathWorld({ seed: 'lies', behaviours: [] });
  const truth = { type: 'A', from: 'n2', ...vote('n2') };
  const { memory } = adversaryOf(world);
  memory.saw(SENDER, truth);
  memory.saw(SENDER, { type: 'B', from: 'n2', ...vote('n2') });
  memory.saw(2, { type: 'B', from: 'n3', ...vote('n3') });
  const lies = everyOutcome((draw) =>
    forge(new Forger(world, SENDER, draw), RECEIVER, truth, EDITS.retyped),
  );
  expect(lies).toEqual([{ instead: { type: 'A', from: 'n3', ...vote('n3') } }]);
});

test('a search also misdates, repeats and mixes the evidence of a message', () => {
  const { world } = oathWorld({ seed: 'lies', behaviours: [] });
  const proof = (type: string, signer: string, view = 2) => ({ type, view, ...vote(signer) });
  const truth = { type: 'A', view: 5, proofs: [proof('P', 'n1'), proof('P', 'n3')] };
  adversaryOf(world).memory.saw(3, proof('C', 'n4', 1));
  const rng = new Rng(1);
  const forger = new Forger(world, SENDER, (bound) => rng.below(bound));
  const lies = range(1, 400).map((i) => (i % 2 ? anyEdit : EDITS.claim)(forger, truth, RECEIVER));
  const texts = (lies as (typeof truth)[]).map(({ proofs }) =>
    proofs.map(({ type, view, by }) => `${type}${view} ${by.signer}`).join(),
  );
  expect(texts).toEqual(expect.arrayContaining(['P1 n1,P1 n3', 'P2 n1,P2 n1', 'C1 n4']));
});

test.each<[string, Plain, string[]]>([
  ['a record', { type: 'A', view: 1, digest: 'aa' }, ['body']],
  ['a text', 'A/1/aa', ['body']],
  ['a list without the type', [1, 'aa', 'bb'], ['type']],
  ['all fields', { type: 'A', view: 1, digest: 'aa', body: 'bb' }, []],
])('a signature of %s leaves fields open to anyone', (_name, content, open) => {
  const { world } = oathWorld({ seed: 'lies', behaviours: [] });
  const { memory } = adversaryOf(world);
  const truth = { type: 'A', view: 1, digest: 'aa', body: 'bb', ...vote('n3') };
  memory.signed(truth.by, content);
  for (const type of ['A', 'B']) memory.saw(2, { ...truth, type });
  const lies = everyOutcome((draw) =>
    forge(new Forger(world, SENDER, draw), RECEIVER, truth, EDITS.unsigned),
  );
  expect([...new Set(lies.flatMap((lie) => lie?.field ?? []))]).toEqual(open);
});

test.each([3, 12, 13, 40])(
  'of %i messages of a type, the memory keeps the first 4 and the last 8',
  (count) => {
    const memory = new Memory();
    for (const number of range(1, count)) {
      const broadcast = { type: 'A', number } as Payload;
      memory.saw(0, broadcast);
      memory.saw(0, broadcast);
    }
    memory.fork().saw(0, { type: 'A' });
    const kept = range(1, count).filter((number) => number <= 4 || number > count - 8);
    expect(memory.ofType('A').map(({ payload }) => payload)).toEqual(
      kept.map((number) => ({ type: 'A', number })),
    );
  },
);

test('a damaged text differs in its last character', () => {
  expect(['', 'x0', 'x8', 'x9', 'e', 'f', 'Y', 'Z', 'g'].map(damaged)).toEqual([
    '1',
    'x1',
    'x9',
    'x1',
    'f',
    '0',
    'Z',
    '1',
    '1',
  ]);
});

test('positions are known by the ends of their names', () => {
  const positions = [
    'n',
    'seq',
    'view',
    'lastTerm',
    'sequence',
    'opNumber',
    'prevIndex',
    'slot',
    'round',
    'ballot',
    'epoch',
    'height',
    'timestamp',
  ];
  expect([...positions, 'min', 'name', 'viewer', 'digest'].filter(isPosition)).toEqual(positions);
});

test('values are equal only to their own kind, and a seal has nothing but signatures', () => {
  const values = () => [
    null,
    0,
    '0',
    [],
    {},
    [0],
    { 0: 0 },
    { a: undefined },
    { b: undefined },
    { a: [1] },
    { a: [2] },
  ];
  for (const [i, one] of values().entries()) {
    expect(values().flatMap((other, j) => (isEqual(one, other) ? j : []))).toEqual([i]);
  }
  const seals = [signature('n1'), [signature('n1')], { n1: signature('n1') }];
  const others = [null, [], { signer: 'n1' }, { tag: 1 }, { x: 1, ...vote('n1') }];
  expect([...seals, ...others].filter(isSeal)).toEqual(seals);
});

test('a lie may change any scalar but the type, a signature and the envelope of an answer', () => {
  const pathsOf = (payload: object) =>
    leavesOf(payload as Payload).map(({ path, name }) => `${path} ${name}`);
  expect(pathsOf({ type: 'A', log: [{ type: 'put' }, null], ...vote('n1') })).toEqual([
    'log.0.type type',
    'log.1 log',
  ]);
  expect(pathsOf({ sequence: 1, response: { type: 'ok', value: [2], hint: 'n1' } })).toEqual([
    'response.value.0 value',
    'response.hint hint',
  ]);
  expect(pathsOf({ type: 'A', list: range(1, 500) })).toHaveLength(198);
});

test.each<[object, string]>([
  [{ field: 'number', add: 2 }, 'number is 3 instead of 1'],
  [{ field: 'log.0', value: 'x'.repeat(30) }, `log.0 is "${'x'.repeat(30)}" instead of 5`],
  [{ field: 'log.0', value: 'x'.repeat(31) }, `log.0 is "${'x'.repeat(30)}… instead of 5`],
  [{ field: 'log', value: [] }, 'log has length 0 instead of 1'],
  [{ instead: { type: 'Pong' } }, 'type is Pong instead of Ping'],
  [
    { instead: { type: 'Ping', a: 1, b: 2 } },
    'number is absent instead of 1, log is absent instead of [5], ' +
      'a is 1 instead of absent, 1 more changed',
  ],
  [{ field: 'number', value: 1 }, 'it says nothing else'],
  [{ field: 'other', value: 1 }, 'it has no such field'],
  [{ field: 'log', add: 1 }, 'it has no such field'],
  [{ message: 'n1<-n2 Ping', silence: true }, 'it is not on its way'],
  [{ message: 'n1<-n2', instead: { type: 'Pong' } }, 'no message has this type'],
])('the lie %j is reported as: %s', (alteration, report) => {
  const run = echoWorld({ everyMs: 0 });
  const { world, notes } = run;
  const ping = { type: 'Ping', number: 1, log: [5] };
  world.transmit(EventKind.message, 0, 1, ping);
  inject(run, { kind: 'lie', how: 'corrupt', message: 'n2<-n1 Ping', ...alteration });
  const { changed, skipped } = withForgedFields(notes.faults[0] ?? { kind: '' }, notes.logs);
  expect(changed ?? skipped).toBe(report);
  expect(world.isByzantine(0)).toBe(skipped === undefined);
});
