/** Placeholders, random shapes and random plans in clusters of every small size, odd or even. */
import { describe, expect, test } from 'vitest';
import { decidersOf, drawPlan, ordinaryFaults, Plan, shuffled } from '../../sim/faults/index.ts';
import { familyOf, planParts, processParts, randomPartitions } from '../../sim/faults/index.ts';
import { namesOf, resolve } from '../../sim/faults/nodes.ts';
import { echoWorld, inject, openLinks, runUntil } from '../helpers/worlds/echo.ts';
import { everyOutcome, range } from '../models/property.ts';

describe.each(range(1, 8))('in a cluster of %i', (nodes) => {
  const largestMinority = Math.ceil(nodes / 2) - 1;

  test('{minority} is the largest one with the leader, and {majority} is the rest', () => {
    const run = echoWorld({ nodes, everyMs: 0 });
    const { world } = run;
    const leader = `n${nodes}`;
    inject(run, { kind: 'request', node: leader, command: { type: 'lead', epoch: 3 } });
    runUntil(world, 5);
    const named = (ref: string) => namesOf(world, resolve(world, [ref]));
    const minority = [leader, ...world.nodeIds].slice(0, largestMinority);
    expect(named('{minority}')).toEqual(minority);
    expect(named('{majority}')).toEqual(world.nodeIds.filter((id) => !minority.includes(id)));
    for (const count of range(1, nodes + 1)) {
      const some = named(`{nodes:${count}}`);
      expect([some[0], some.length]).toEqual([leader, Math.min(count, nodes)]);
    }
  });

  test('a quorum is more than half', () => {
    const isQuorum = decidersOf(echoWorld({ nodes }).world);
    const sizes = range(0, nodes);
    expect(sizes.filter((size) => isQuorum(range(nodes - size, nodes - 1)))).toEqual(
      sizes.filter((size) => 2 * size > nodes),
    );
  });

  test.each(['crashes', 'pauses', 'disks', 'kills'] as const)(
    'random %s stop the largest minority at most',
    (part) => {
      const director = new Plan({ faults: ordinaryFaults(nodes, [part], 1), healAtUs: 20_000_000 });
      const { world } = echoWorld({ nodes, director, everyMs: 0 });
      const stopped = range(1, 200).map((step) => {
        runUntil(world, 100 * step);
        return world.nodes.filter(({ status }) => status !== 'up').length;
      });
      expect(Math.max(...stopped)).toBeLessThanOrEqual(largestMinority);
      expect(Math.max(...stopped)).toBeGreaterThanOrEqual(Math.min(2, largestMinority));
    },
  );

  test('random halves differ by one node at most, and a random partition cuts a link', () => {
    const run = echoWorld({ nodes, everyMs: 0 });
    const all = nodes * (nodes - 1);
    for (const ms of range(1, 20)) {
      runUntil(run.world, ms);
      inject(run, { kind: 'random-halves' });
      expect(all - openLinks(run).length).toBe(2 * Math.floor(nodes / 2) * Math.ceil(nodes / 2));
      inject(run, { kind: 'heal', what: 'partitions' });
      inject(run, { kind: 'random-partition' });
      expect(openLinks(run).length < all).toBe(nodes > 1);
      inject(run, { kind: 'heal', what: 'partitions' });
    }
  });
});

test.each([0, 1, 2, 4])('every order of %i items has one sequence of draws', (count) => {
  const orders = everyOutcome((draw) => shuffled(count, draw).join(''));
  const factorial = range(1, count).reduce((product, factor) => product * factor, 1);
  expect([orders.length, new Set(orders).size]).toEqual([factorial, factorial]);
});

test.each([1, 999_999, 1_000_000, 7_300_001])(
  'a plan that heals at %i µs is in order and within its ranges',
  (healAtUs) => {
    const { world } = echoWorld({ nodes: 4 });
    const faults = [randomPartitions(1), ...ordinaryFaults(4, [...planParts, ...processParts], 1)];
    const entries = drawPlan(world, { faults, healAtUs });
    const times = entries.map(({ trigger }) => (trigger.type === 'at' ? trigger.us : NaN));
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    expect(entries.pop()).toEqual({
      trigger: { type: 'at', us: healAtUs },
      fault: { kind: 'heal', what: 'all' },
    });
    for (const { fault, leastUs, mostUs } of faults) {
      const own = entries.flatMap((entry, i) =>
        entry.fault === fault ? { ...entry, atUs: times[i] ?? NaN } : [],
      );
      // With certainty in each second, only the last, partial second may have none.
      const whole = own
        .map(({ atUs }) => Math.floor(atUs / 1e6))
        .slice(0, Math.floor(healAtUs / 1e6));
      expect(whole).toEqual(range(0, Math.floor(healAtUs / 1e6) - 1));
      for (const [i, { atUs, forUs = 0 }] of own.entries()) {
        // A repeat of a link fault ends with the one that is in force.
        const ends = own.slice(0, i).map((earlier) => earlier.atUs + (earlier.forUs ?? 0));
        const isJoined = familyOf(fault.kind) === 'messages' && ends.includes(atUs + forUs);
        expect(forUs).toBeGreaterThanOrEqual(isJoined ? 0 : Math.min(leastUs, healAtUs - atUs));
        expect(forUs).toBeLessThanOrEqual(Math.min(mostUs, healAtUs - atUs));
      }
    }
  },
);

test('a planned duration takes every value of its range', () => {
  const faults = [{ ...randomPartitions(1), leastUs: 3, mostUs: 5 }];
  const entries = drawPlan(echoWorld().world, { faults, healAtUs: 50_000_000 }).slice(0, -1);
  expect(new Set(entries.map(({ forUs }) => forUs))).toEqual(new Set([3, 4, 5]));
});
