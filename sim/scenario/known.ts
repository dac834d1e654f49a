/** All failures that a scenario accepts. */
import type { KnownEntry } from '../engine/index.ts';
import type { Scenario } from './schema/scenario.ts';

/** The entries of `known`, and then those for which `under_test.known` is short. */
export function knownEntriesOf({ known = [], programs = {} }: Scenario): KnownEntry[] {
  const ofPrograms = Object.entries(programs).flatMap(([program, { under_test: underTest }]) =>
    (typeof underTest === 'object' ? underTest.known : []).map((message) => ({
      invariant: 'servers/no-crash',
      message,
      continue: true,
      program,
    })),
  );
  return [...known, ...ofPrograms];
}
