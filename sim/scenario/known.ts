/** All failures that a scenario accepts. */
import type { FaultAction, KnownEntry } from '../engine/index.ts';
import { isArming, isMiss, kindOfEffect, modelNamesOf, type Fault } from '../faults/index.ts';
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
  return [...known.map(withKinds), ...ofPrograms];
}

function withKinds(entry: KnownEntry): KnownEntry {
  return entry.faults === undefined ? entry : { ...entry, kindsOf: namesOf };
}

/** The names in a fault model under which a search may inject this fault. */
function namesOf(done: FaultAction): string[] {
  const fault = done as Fault;
  if (isMiss(done) || isArming(done)) return [];
  return fault.kind === 'failpoint' ? [kindOfEffect[fault.effect]] : modelNamesOf(fault);
}
