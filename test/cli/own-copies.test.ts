/** A user's protocol runs alike in a run and in each kind of search. */
import { describe, expect, test } from 'vitest';
import { acrossBorder, SentCopies, sharingIn } from '../../sim/engine/index.ts';
import { classProject } from '../classes/project.ts';
import { slow } from '../helpers/slow.ts';

const { run, search } = classProject();

const TWO = { cluster_config: { nodes: 2 }, bounds: { restarts: 0 } };
const EXHAUSTIVE = ['--strategy', 'exhaustive'];

/** n1 has the timer `go` once. `holds` is the invariant of each node's state `s`. */
function protocolWith(state: string, members: string, holds: string): string {
  return `export const protocol = {
    name: 'own', durable: [], takesPuts: false, onMessage: {}, onRequest() {},
    start(_durable, options, effects) {
      if (effects.self === 'n1') effects.setTimer('go', 10, 20);
      ${state}
    },
    observe: () => ({ log: null }),
    ${members}
  };
  export const defaultOptions = { seen: [] };
  export const invariants = { holds: (nodes) => nodes.every((s) => ${holds}) };`;
}

async function codesOf(source: string): Promise<number[]> {
  const outcomes = [
    await run(source, TWO),
    await search(source, TWO),
    await search(source, TWO, EXHAUSTIVE),
  ];
  return outcomes.map(({ code }) => code);
}

const shared = (holds: string): string =>
  protocolWith(
    'return { lists: Array(2).fill([]) };',
    'onTimer: { go(s) { s.lists[0].push(1); } }',
    holds,
  );

/** n1 sends its list and then adds to it. n2 adds to what it gets. */
const sending = (holds: string): string =>
  protocolWith(
    'return { list: [], got: [] };',
    `onTimer: {
      go(s, e) { e.send('n2', Object.freeze({ type: 'L', list: s.list })); s.list.push(1); },
    },
    onMessage: { L(s, _from, { list }) { s.got = list; list.push(2); } }`,
    holds,
  );

const changingOptions = protocolWith(
  'options.seen.push(1); return { count: options.seen.length };',
  'onTimer: { go() {} }',
  's.count === 1',
);

slow.each([
  ['two fields are one object', shared('s.lists[0].length === s.lists[1].length'), 0],
  ['two fields are wrongly one object', shared('s.lists[1].length === 0'), 1],
  ['both ends change a message', sending('!s.list.includes(2) && !s.got.includes(1)'), 0],
  ['a receiver relies on a later change', sending('s.got.length === 0 || s.got.includes(1)'), 1],
  ['a node changes its options', changingOptions, 0],
])('a run and both searches agree if %s', async (_, source, code) => {
  expect(await codesOf(source)).toEqual([code, code, code]);
});

slow('an exhaustive search tells apart states that differ only in what they share', async () => {
  const source = protocolWith(
    'return { a: [], b: [], heard: 0 };',
    `onTimer: { go(_s, e) { for (const type of ['Split', 'Join']) e.send('n2', { type }); } },
    onMessage: {
      Split(s, from, _m, e) { s.b = []; if (++s.heard === 2) e.send('n2', { type: 'Add' }); },
      Join(s, from, _m, e) { s.b = s.a; if (++s.heard === 2) e.send('n2', { type: 'Add' }); },
      Add(s) { s.a.push(1); },
    }`,
    'HOLDS',
  );
  for (const holds of ['s.b.length === 0', 's.a.length === s.b.length'])
    expect((await search(source.replace('HOLDS', holds), TWO, EXHAUSTIVE)).code).toBe(1);
});

slow('a recorded answer does not change with the state', async () => {
  const bank = protocolWith(
    'return { balances: {} };',
    `onTimer: { go() {} },
    onRequest({ balances }, request, effects) {
      const { type, accounts, from, to, amount, opening } = request.command;
      for (const account of accounts ?? [from, to]) balances[account] ??= opening;
      if (type === 'balances') return effects.respond(request, { type: 'ok', value: balances });
      const transferred = balances[from] >= amount;
      if (transferred) { balances[from] -= amount; balances[to] += amount; }
      effects.respond(request, { type: 'ok', value: { transferred } });
    }`,
    'true',
  );
  const scenario = {
    cluster_config: { nodes: 1 },
    workload: { clients: 2, operations: 'bank' },
    consistency_requirement: 'linearizable',
  };
  expect((await run(bank, scenario)).code).toBe(0);
});

slow('a monitor of the user without a hash makes an exhaustive search inconclusive', async () => {
  const source = shared('true').replace(
    /export const invariants.*/,
    `const monitor = { afterEvent: () => null, fork: () => monitor };
    export const invariants = [{ id: 'own/x', title: 'x', source: 'x', create: () => monitor }];`,
  );
  const { code, text } = await search(source, TWO, EXHAUSTIVE);
  expect(code).toBe(3);
  expect(text).toContain('own/x has no `hash`');
  const hashed = source.replace('fork:', 'hash: () => 0, fork:');
  expect((await search(hashed, TWO, EXHAUSTIVE)).code).toBe(0);
});

describe('a copy at the border', () => {
  const copied = <T>(value: T): T => acrossBorder({ copiesMessages: true }, value);

  test('shares what the original shares, however large it is', () => {
    const items = Array.from({ length: 100 }, (_, i) => ({ i }));
    const original = { items, again: items.toReversed() };
    const copy = copied(original);
    expect(copy).toEqual(original);
    expect(copy.items.some((item) => items.includes(item))).toBe(false);
    expect(copy.items.every((item, i) => item === copy.again[99 - i])).toBe(true);
    expect(sharingIn(copy)).toBe(sharingIn(original));
  });

  test('keeps what is frozen or not plain data', () => {
    const kept = [new Map(), new Date(0), new Uint8Array(1), () => 1, Object.freeze({})];
    expect(copied(kept).every((value, i) => value === kept[i])).toBe(true);
  });

  test('is one object for a broadcast, unless the message changes meanwhile', () => {
    const sent = new SentCopies();
    const message = { list: [1] };
    const first = sent.of(message);
    expect(sent.of(message)).toBe(first);
    message.list.push(2);
    expect([first, sent.of(message)]).toEqual([{ list: [1] }, { list: [1, 2] }]);
  });

  test('gives a table without a prototype none', () => {
    expect('constructor' in copied({ table: Object.create(null) as object }).table).toBe(false);
  });
});
