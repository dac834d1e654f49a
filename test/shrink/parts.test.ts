/** The pieces of the shrinker that choose candidates, on short lists with a plain answer. */
import { drain, type Work } from '../../sim/engine/slices.ts';
import { expect, test } from 'vitest';
import { EventKind, type Violation, type World } from '../../sim/engine/index.ts';
import { Budget, removeRanges } from '../../sim/shrink/loop/index.ts';
import { fewer } from '../../sim/shrink/loop/fewer.ts';
import { isSameKind } from '../../sim/shrink/steps/index.ts';
import type { Move } from '../../sim/shrink/steps/move.ts';
import { eachExchange, eachValue } from '../../sim/shrink/steps/passes/carried.ts';
import { eachFault, faultPairs } from '../../sim/shrink/steps/passes/faults.ts';
import { smallerLies } from '../../sim/shrink/steps/passes/lies.ts';
import { eachNode } from '../../sim/shrink/steps/passes/nodes.ts';
import { eachClient, eachOperation } from '../../sim/shrink/steps/passes/operations.ts';
import { rebuildFromPhases } from '../../sim/shrink/steps/passes/phases.ts';
import { plainRequests } from '../../sim/shrink/steps/passes/requests.ts';
import { eachTerm } from '../../sim/shrink/steps/passes/terms.ts';
import { simplifyValues } from '../../sim/shrink/steps/passes/values.ts';
import { withoutNodes } from '../../sim/shrink/steps/rename.ts';
import type { Session } from '../../sim/shrink/steps/session.ts';
import { simplerVariants, type Variant } from '../../sim/shrink/steps/variant.ts';
import { raftWorld } from '../helpers/worlds/raft.ts';
import { property, range } from '../models/property.ts';

const unlimited = () => new Budget({ budget: Infinity, interrupted: () => false });

const plain = {
  from: -1,
  label: '',
  payload: null,
  content: null,
  target: null,
  nth: 0,
  epoch: -1,
  operation: '',
  sinceCause: 0,
};
const move = (kind: EventKind, actor: number, more: object = {}) =>
  ({ ...plain, kind, actor, ...more }) as Move;
const fault = (payload: object, more: object = {}) =>
  move(EventKind.fault, -1, { payload, ...more });

property(
  'delta debugging ends with exactly the items that are needed',
  { runs: 200, steps: 70 },
  (trial) => {
    let items = range(1, trial.steps);
    const needed = items.filter(() => trial.oneIn(6));
    // An item that leans on an earlier one can go only after that one, in a later round.
    const leansOn = new Map(items.map((item) => [item, trial.oneIn(3) ? item - 1 : 0]));
    const isKept = (item: number): boolean =>
      needed.includes(item) || (item > 0 && leansOn.get(item) !== 0 && isKept(item - 1));
    const fails = (rest: number[]) =>
      items.every(
        (item) =>
          rest.includes(item) || (!needed.includes(item) && !rest.includes(leansOn.get(item) ?? 0)),
      );
    const expected = items.filter(isKept);
    const removing = removeRanges(unlimited(), {
      length: () => items.length,
      *probe([start, end]) {
        const rest = items.toSpliced(start, end - start);
        expect(rest.length).toBeLessThan(items.length);
        yield;
        return fails(rest) ? rest : null;
      },
      adopt: (rest: number[]) => (items = rest),
      isOver: () => false,
      untilMinimal: true,
    });
    drain(removing);
    expect(items).toEqual(expected);
  },
);

test('delta debugging halves its ranges, works backwards, and stops when asked to', () => {
  const tried = (most: number) => {
    const ranges: string[] = [];
    const removing = removeRanges(unlimited(), {
      length: () => 5,
      *probe(range) {
        yield void ranges.push(range.join('-'));
        return null;
      },
      adopt() {},
      isOver: () => ranges.length >= most,
    });
    drain(removing);
    return ranges.join(' ');
  };
  expect(tried(Infinity)).toBe('2-5 0-2 3-5 1-3 0-1 4-5 3-4 2-3 1-2 0-1');
  expect(tried(3)).toBe('2-5 0-2 3-5');
});

test.each([
  ['', []],
  ['a', ['']],
  ['ab', ['', 'a', 'b']],
  ['abc', ['', 'a', 'bc', 'ab', 'ac', 'bc']],
])('the smaller lists of "%s" are %j', (list, smaller) => {
  expect([...fewer(list.split(''))].map((one) => one.join(''))).toEqual(smaller);
});

const put = { type: 'put', key: 'x', value: 1 };

/** Three nodes, of which the last is idle. Actor 3 is a client. */
const run: readonly Move[] = [
  move(EventKind.timer, 0, { epoch: 0 }),
  move(EventKind.invoke, 3, { operation: 'c1/1' }),
  move(EventKind.request, 0, {
    from: 3,
    operation: 'c1/1',
    epoch: 0,
    sinceCause: 1,
    payload: { command: put },
  }),
  move(EventKind.message, 1, { from: 0, epoch: 1, sinceCause: 1, payload: { entries: [put] } }),
  fault({ kind: 'pause', nodes: ['n2'] }),
  move(EventKind.disk, 1, { epoch: 1, sinceCause: 2 }),
  move(EventKind.message, 0, { from: 1, epoch: 1, sinceCause: 3, payload: { ok: true } }),
  fault({ kind: 'crash', nodes: ['n1', 'n2'] }),
  move(EventKind.response, 3, { from: 0, operation: 'c1/1', sinceCause: 2 }),
];

test.each([
  [eachFault, '4 7'],
  [eachNode, '0,2,3,6,8 3,4,5,6'],
  [eachClient, '1,2,8'],
  [eachOperation, '1,2,8'],
  [eachTerm, '0,2 3,5,6'],
  [eachValue, '2,3,6'],
  [eachExchange, '0 1 2,3,5,6 3,5,6 4 5 6 7 8'],
])('%o splits a run into the units %s', (split, units) => {
  expect(split(run, 3).join(' ')).toBe(units);
});

test.each([
  ['crash timer restart restart', '0,2'],
  ['restart crash', ''],
  ['crash pause resume restart', '0,3 1,2'],
  ['crash partition end heal', '0,2 1,2'],
  ['partition restart request heal', '0,3'],
])('in "%s", faults are paired with their ends as %s', (kinds, pairs) => {
  const moves = kinds
    .split(' ')
    .map((kind) => (kind === 'timer' ? move(EventKind.timer, 0) : fault({ kind })));
  expect(faultPairs(moves).join(' ')).toBe(pairs);
});

test('a client gives way to scripted requests, unless a schedule cannot write its command', () => {
  const variant = { nodes: 3, clients: 1 } as Variant;
  const scripted = plainRequests(run, variant);
  expect(scripted?.slice(1, 3)).toMatchObject([
    {
      kind: EventKind.fault,
      actor: -1,
      from: -1,
      payload: { kind: 'request', node: 'n1', command: put },
    },
    { kind: EventKind.request, actor: 0, from: -1 },
  ]);
  expect(scripted?.toSpliced(1, 2)).toEqual([run[0], ...run.slice(3, 8)]);
  const swap = move(EventKind.request, 0, {
    from: 3,
    payload: { command: { type: 'cas', from: null } },
  });
  expect(plainRequests([swap], variant)).toEqual([]);
  expect(plainRequests(run, { ...variant, clients: 0 })).toBeNull();
});

test('without n2 of four nodes, the later nodes and the clients move up everywhere', () => {
  const vote = (actor: number, from: number, label: string, payload: object) =>
    move(EventKind.message, actor, { from, label, payload });
  const before = vote(3, 2, 'n4<-n3 Vote n40', { for: 'n3', match: { n4: ['n1', 'n2', null] } });
  const after = {
    ...vote(2, 1, 'n3<-n2 Vote n40', { for: 'n2', match: { n3: ['n1', null] } }),
    content: -1,
  };
  const moves = [
    move(EventKind.timer, 1),
    vote(0, 1, '', {}),
    fault({ kind: 'request', node: 'n2' }),
    move(EventKind.timer, 0),
    move(EventKind.clientTimer, 4),
    before,
    fault({ kind: 'crash', nodes: ['n2', 'n4'] }, { target: before, content: 5 }),
  ];
  expect(withoutNodes(moves, 4, [1])).toEqual([
    move(EventKind.timer, 0),
    move(EventKind.clientTimer, 3),
    after,
    fault({ kind: 'crash', nodes: ['n3'] }, { target: after }),
  ]);
});

test.each<[Variant['weather'], boolean, number, string]>([
  ['calm', true, 1, ''],
  ['calm', true, 3, 'calm true 1'],
  ['doubled', true, 1, 'calm true 1'],
  [
    'as configured',
    false,
    1,
    'calm true 1, doubled true 1, as configured true 1, calm false 1, doubled false 1',
  ],
])(
  'links that are %s, instant disks %s and %i clients have the simpler variants: %s',
  (weather, instantDisk, clients, simpler) => {
    const variants = simplerVariants({ nodes: 3, clients, weather, instantDisk }, run);
    expect(
      variants.map((one) => `${one.weather} ${one.instantDisk} ${one.clients}`).join(', '),
    ).toBe(simpler);
  },
);

/** What a pass makes of one fault, if the run fails with the faults that `fails` accepts. */
function simplified(
  pass: (session: Session) => Work<void>,
  payload: object,
  fails: (fault: never) => boolean,
): unknown {
  const target = { payload: { type: 'Vote', term: 3, digest: 'aa' } };
  const session = {
    moves: [move(EventKind.timer, 0), fault(payload, { target })] as readonly Move[],
    probe: (moves: readonly Move[], shared: number, asLong: boolean) =>
      shared <= 1 && asLong && fails(moves[1]?.payload as never) ? moves : null,
    *tryEach(items: unknown[], probe: (item: unknown) => readonly Move[] | null) {
      const better = items.map(probe).find((moves) => moves !== null);
      session.moves = better ?? session.moves;
      yield;
      return better !== undefined;
    },
  };
  drain(pass(session as unknown as Session));
  return session.moves[1]?.payload;
}

type Fields = {
  nodes: string[];
  byUs: number;
  forUs?: number;
  also?: true;
  add?: number;
  field?: string;
};
const always = () => true;

test.each<[object, (fault: Fields) => boolean, object]>([
  [
    { nodes: ['n1', 'n2', 'n3'], limit: 2, forUs: 9 },
    ({ nodes }) => nodes.includes('n2'),
    { nodes: ['n2'] },
  ],
  [{ between: ['n1'], byUs: -900 }, always, { byUs: -1 }],
  [{ byUs: 900 }, ({ byUs }) => byUs > 100, { byUs: 112 }],
  [{ byUs: 0, forUs: 3 }, ({ forUs }) => forUs !== undefined, { byUs: 0, forUs: 1 }],
])('the values of %j get as simple as the failure allows', (before, fails, after) => {
  expect(simplified(simplifyValues, { kind: 'any', ...before }, fails)).toEqual({
    kind: 'any',
    ...after,
  });
});

const instead = { type: 'Vote', term: 1, digest: 'bb' };

test.each<[object, (fault: Fields) => boolean, object]>([
  [{ instead, also: true }, always, { field: 'term', add: -1 }],
  [{ instead }, ({ add }) => add === undefined, { field: 'term', value: 1 }],
  [
    { instead, also: true },
    ({ field, also }) => field === 'digest' && also === true,
    { field: 'digest', value: 'bb', also: true },
  ],
  [{ field: 'term', value: 9 }, always, { field: 'term', add: 1 }],
  [{ field: 'term', add: -5 }, always, { field: 'term', add: -1 }],
  [{ silence: true, also: true }, always, { silence: true, also: true }],
  [{ byUs: 5, also: true }, always, { byUs: 5, also: true }],
])('the lie %j gets as small as the failure allows', (before, fails, after) => {
  expect(simplified(smallerLies, { kind: 'lie', ...before }, fails)).toEqual({
    kind: 'lie',
    ...after,
  });
});

test.each<[object, boolean]>([
  [{ message: 'other words', event: 9 }, true],
  [{ invariant: 'b' }, false],
  [{ key: 'stale read' }, false],
  [{ isKnown: true }, false],
  [{ key: 'new name', formerKey: 'lost write' }, true],
])('a violation with %j is the same: %s', (change, isSame) => {
  const one = {
    invariant: 'a',
    key: 'lost write',
    message: 'words',
    facts: [],
  } as unknown as Violation;
  const other = { ...one, ...change };
  expect([isSameKind(one, other), isSameKind(other, one)]).toEqual([isSame, isSame]);
});

test.each([
  ['restart', true],
  ['crash', false],
  ['resume', false],
])('the phases for a run with a %s restart nodes: %s', (what, restarts) => {
  const incarnations: number[] = [];
  const start = raftWorld({ diskSyncUs: 0 });
  const session = {
    moves: [fault({ kind: what }, { what }), ...range(1, 80).map(() => run[2])],
    variant: { instantDisk: true, weather: 'calm' },
    startOf: () => start,
    fork: (world: World) => world.fork(),
    isOver: false,
    check({ nodes }: World): null {
      incarnations.push(Math.max(...nodes.map(({ incarnation }) => incarnation)));
      session.isOver = incarnations.length === 10;
      return null;
    },
  };
  drain(rebuildFromPhases(session as unknown as Session));
  expect(incarnations).toHaveLength(10);
  expect(incarnations.some((one) => one !== start.nodes[0]?.incarnation)).toBe(restarts);
});
