/** Each mutant's script violates the named invariant at its last step, and only with the mutant. */
import { describe, expect, test } from 'vitest';
import { World, timed } from '../../sim/engine/index.ts';
import { begin } from '../../sim/play/begin.ts';
import type { Subject } from '../../sim/load/run/subject.ts';
import { followSteps } from '../../sim/trace/index.ts';
import { cases, scripted, withoutMutant } from './cases.ts';

const scripts = cases.flatMap((one) => {
  const subject = scripted(one);
  const { id, protocol, violates } = one.mutant;
  return subject === null ? [] : [{ id, protocol, violates, subject, entry: one.entry }];
});

describe.each(scripts)('the script of $protocol/$id', ({ subject, violates, entry }) => {
  const seed = String(subject.scenario.seed);
  const { world, failure, steps } = begin(subject, seed);

  test('violates the invariant of its record at its last step, and not before', () => {
    expect(failure).toBeNull();
    // Some invariants look only when a run stops.
    expect((world.violation ?? world.finish())?.invariant).toBe(violates[0]);
    expect(stepsSaid(subject)).toBeGreaterThan(0);
    const { world: config } = subject.prepare(seed);
    const before = new World(config, timed);
    followSteps(before, steps.slice(0, -1));
    expect(before.violation).toBeNull();
  });

  test('is harmless, or cannot be performed, with the correct protocol', () => {
    const config = withoutMutant(subject.prepare(seed).world, entry);
    const clean = new World(config, timed);
    followSteps(clean, steps);
    expect(clean.violation).toBeNull();
  });
});

test('at least twenty mutants of Raft have a script', () => {
  expect(scripts.filter(({ protocol }) => protocol === 'raft').length).toBeGreaterThanOrEqual(20);
});

function stepsSaid({ scenario }: Subject): number {
  return scenario.schedule?.length ?? 0;
}
