/** Frequently copied objects keep a fixed V8 shape, because a search is slower otherwise. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext, runInThisContext } from 'node:vm';
import { expect, test } from 'vitest';
import { clone, merged, run, type PendingEvent } from '../../sim/engine/index.ts';
import { entryWorld } from '../helpers/worlds/entry.ts';

setFlagsFromString('--allow-natives-syntax');
const { isFast, isAlike } = runInThisContext(`({
  isFast: (function (one) { return %HasFastProperties(one); }),
  isAlike: (function (one, other) { return %HaveSameMap(one, other); }),
})`) as { isFast: (one: unknown) => boolean; isAlike: (one: unknown, other: unknown) => boolean };
setFlagsFromString('--no-allow-natives-syntax');

test.each(['raft', 'multi-paxos', 'pbft'])(
  'a copied state of %s is not a hash table',
  (protocol) => {
    expect(isFast(entryWorld({ protocol, nodes: 4 }).fork().own(0).state)).toBe(true);
  },
);

test('the events of re-armed timers have the same shape as messages (seed 1)', () => {
  const world = entryWorld({ protocol: 'raft' });
  run(world, { untilUs: Infinity, maxEvents: 100 });
  const timers = world.nodes.flatMap((node) => [...node.timers.values()]);
  const moved = timers.filter(({ armed, deadline, queuedAt }) => armed && deadline > queuedAt);
  expect(moved.length).toBeGreaterThan(0);
  const usual = world.scheduleFault(world.now, { kind: 'heal' });
  const events: PendingEvent[] = moved.map((timer) => world.schedule.timerEvent(timer));
  expect(events.filter((event) => !isAlike(event, usual))).toEqual([]);
});

test('merged objects have the fields of a spread in its order, and one shape when frozen', () => {
  // V8 remembers only about 1,500 first fields of `{}` in a context, and fuzzers use them up.
  const merge = runInNewContext(`(${String(merged)})`) as typeof merged;
  const made = Array.from({ length: 100 }, (_, b) =>
    Object.freeze(merge({ a: 1, b: 0, c: 3 }, { d: 4, b })),
  );
  expect(JSON.stringify(made[2])).toBe('{"a":1,"b":2,"c":3,"d":4}');
  expect(isAlike(made[98], made[99])).toBe(true);
});

test('a copy shares only what is frozen, also in a field that is called __proto__', () => {
  const text = '{"__proto__":{"list":[[1],{"a":null}]},"kept":{}}';
  const value = JSON.parse(text) as Record<string, { list: object[] }>;
  Object.freeze(value['kept']);
  const copy = clone(value);
  expect(JSON.stringify(copy)).toBe(text);
  expect(copy['kept']).toBe(value['kept']);
  expect(copy['__proto__']?.list[0]).not.toBe(value['__proto__']?.list[0]);
  expect(copy['__proto__']?.list[1]).not.toBe(value['__proto__']?.list[1]);
});
