/**
 * Runs that once showed a bug in a protocol, stored step by step so that they do not depend on the
 * search. The fixed protocol follows each as far as the file says, and violates nothing.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { timed, World } from '../../sim/engine/index.ts';
import { subject, type SubjectInput } from '../../sim/load/run/index.ts';
import { followSteps, type Step } from '../../sim/trace/index.ts';

interface Stored {
  readonly name: string;
  /** The invariant that the bug violated. */
  readonly violated: string;
  /** The number of steps before the first that only the bug made possible. */
  readonly possible: number;
  readonly scenario: SubjectInput;
  readonly seed: string;
  /** A string is the identity of an event. */
  readonly steps: readonly (Step | string)[];
}

const folder = join(import.meta.dirname, 'fixed');
const stored = readdirSync(folder).map(
  (file) => parse(readFileSync(join(folder, file), 'utf8')) as Stored,
);

test.each(stored)('$name', ({ violated, possible, scenario, seed, steps }) => {
  const { world: config } = subject(scenario).prepare(seed);
  expect(config.invariants.map(({ id }) => id)).toContain(violated);
  const world = new World(config, timed);
  const { skipped } = followSteps(
    world,
    steps.map((step) => (typeof step === 'string' ? { identity: step } : step)),
  );
  expect(world.violation ?? world.finish()).toBeNull();
  expect(skipped[0] ?? steps.length).toBe(possible);
});
