/** All lies that a behaviour can tell about one message, and what the adversary remembers. */
import { expect, test } from 'vitest';
import { isEqual, EventKind, type Payload, type PendingEvent } from '../../sim/engine/index.ts';
import { LieContext } from '../../sim/faults/byzantine/context.ts';
import { damaged, inventions } from '../../sim/faults/byzantine/invent.ts';
import { Memory } from '../../sim/faults/byzantine/memory.ts';
import { echo, impersonate, misdate } from '../../sim/faults/byzantine/plausible.ts';
import { mixEvidence, repeatEvidence, retype } from '../../sim/faults/byzantine/recombine.ts';
import { isPosition, isSeal } from '../../sim/faults/byzantine/structure.ts';
import { adversaryOf, leavesOf, withForgedFields } from '../../sim/faults/index.ts';
import { oathWorld } from '../helpers/oath.ts';
import { echoWorld, inject } from '../helpers/worlds/echo.ts';
import { everyOutcome, range } from '../models/property.ts';

const makers = { ...inventions, echo, impersonate, misdate, mixEvidence, repeatEvidence, retype };
const signature = (signer: string) => ({ signer, tag: 7 });
const vote = (signer: string) => ({ by: signature(signer) });
const SENDER = 1;
const RECEIVER = 0;

/** The message goes from n2 to n1. `seen` has earlier messages, of n2 unless a sender is given. */
test.each<[keyof typeof makers, object, [object, number?][], unknown[]]>([
  ['corrupt', { type: 'A' }, [], [null]],
  [
    'corrupt',
    { type: 'A', term: 3, ok: true, text: 'a9', none: null },
    [],
    [
      { field: 'term', add: 1 },
      { field: 'term', add: -1 },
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
    [{ instead: { type: 'A', slot: 3, from: 'n2', size: 2 } }],
  ],
  ['double-vote', { type: 'A', granted: false, term: 0 }, [], [{ field: 'granted', value: true }]],
  ['double-vote', { type: 'A', digest: 'af' }, [], [{ field: 'digest', value: 'a0', also: true }]],
  [
    'replay',
    { type: 'A', x: 1 },
    [[{ type: 'A', x: 1 }], [{ type: 'A', x: 2 }], [{ type: 'A', x: 3 }, 2], [{ type: 'B', x: 4 }]],
    [{ instead: { type: 'A', x: 2 } }, { instead: { type: 'A', x: 2 }, also: true }],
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
    [{ field: 'proofs', value: [1] }],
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
  ['partial-mac', { type: 'A', proofs: [vote('n3')] }, [], [{ field: 'proofs.0.by.tag', add: 1 }]],
  ['lying-view-change', { type: 'Append', term: 1 }, [], [null]],
  [
    'lying-view-change',
    { type: 'ViewChange', prepared: [true, true], none: [] },
    [],
    [
      { field: 'prepared', value: [] },
      { field: 'prepared', value: [true] },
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
    range(1, 9).map((far) => ({ field: 'view', add: 1000 * far, also: true })),
  ],
  [
    'impersonate',
    { type: 'A', from: 'n2' },
    [],
    ['n3', 'n4'].map((value) => ({ field: 'from', value, also: true })),
  ],
  [
    'echo',
    { type: 'A' },
    [
      [{ type: 'B', from: 'n1', x: 1 }, RECEIVER],
      [{ type: 'B', from: 'n1', x: 2 }, RECEIVER],
      [{ type: 'B', from: 'n3', x: 3 }, 2],
    ],
    [{ instead: { type: 'B', from: 'n2', x: 2 }, also: true }],
  ],
  [
    'misdate',
    { type: 'A', view: 5, proofs: [{ view: 2, size: 1 }, { view: 3 }] },
    [],
    [
      null,
      ...[1, -1].map((by) => ({
        instead: { type: 'A', view: 5, proofs: [{ view: 2 + by, size: 1 }, { view: 3 + by }] },
      })),
    ],
  ],
  [
    'repeatEvidence',
    { type: 'A', one: [vote('n1')], plain: [1, 2], proofs: ['n1', 'n3', 'n4'].map(vote) },
    [],
    ['111', '333', '444', '114', '131', '334', '133', '434', '144'].map((signers) => ({
      field: 'proofs',
      value: signers.split('').map((one) => vote(`n${one}`)),
    })),
  ],
  [
    'mixEvidence',
    { type: 'A', proofs: [{ type: 'P', ...vote('n1') }] },
    [[{ type: 'C', ...vote('n3') }, 2], [{ type: 'P', ...vote('n1') }, 0], [{ type: 'X' }]],
    ['P', 'C'].map((type) => ({ instead: { type: 'A', proofs: [{ type, ...vote('n3') }] } })),
  ],
  [
    'retype',
    { type: 'A', from: 'n2', ...vote('n2') },
    [
      [{ type: 'B', from: 'n3', more: 1, ...vote('n3') }, 2],
      [{ type: 'B', from: 'n2', ...vote('n2') }],
    ],
    [null, { instead: { type: 'A', from: 'n3', ...vote('n3') }, also: true }],
  ],
])('%s about %j', (name, payload, seen, expected) => {
  const { world } = oathWorld({ seed: 'lies', behaviours: [] });
  const adversary = adversaryOf(world);
  for (const [message, from = SENDER] of seen) adversary.memory.saw(from, message as Payload);
  const event = { kind: EventKind.message, from: SENDER, actor: RECEIVER, payload } as PendingEvent;
  const lies = everyOutcome((draw) => makers[name](new LieContext(world, adversary, event, draw)));
  const texts = (all: readonly unknown[]) => new Set(all.map((lie) => JSON.stringify(lie)));
  expect(texts(lies)).toEqual(texts(expected));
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
