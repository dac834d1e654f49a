/** A node may still hold an old copy of keys that have left and come back within another range. */
import { expect, test } from 'vitest';
import type { World } from '../../sim/engine/index.ts';
import { played, rangeState, witness } from './witness.ts';

const MUTANT = 'split-keeps-old-copy';
const scenario = witness(MUTANT);

function rangesAt(world: World, node: number): string[] {
  const { held } = rangeState(world, node);
  return held.map(({ start, end, phase }) => `${start}..${end ?? ''} ${phase}`).toSorted();
}

test("the confirmation of an old copy's transfer does not count for a newer range", () => {
  const world = played(scenario);
  expect(world.violation).toBeNull();
  expect(rangesAt(world, 2)).toEqual(['k5.. serving']);
  expect(rangeState(world, 2).held[0]?.machine.read('k8')).toBe(1);
  expect(played({ ...scenario, mutants: [MUTANT] }).violation?.message).toBe(
    'the keys from "k5" on are on no disk',
  );
});

test('an old copy does not hide the current range from a request to split it', () => {
  const steps = scenario.schedule ?? [];
  const schedule = [
    ...steps.slice(0, steps.indexOf('request n1 merge-range key=k1')),
    'request n1 split-range key=k6',
  ];
  const world = played({ ...scenario, schedule });
  expect(world.violation).toBeNull();
  expect(rangesAt(world, 0)).toEqual(['..k3 serving', 'k3..k6 serving', 'k6.. serving']);
});
