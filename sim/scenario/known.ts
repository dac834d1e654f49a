/** All failures that a scenario accepts. */
import type { FaultAction, KnownEntry } from '../engine/index.ts';
import { familyOf, isMiss, kindOfEffect, type Fault } from '../faults/index.ts';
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
  return [...known.map(withFaultTest), ...ofPrograms];
}

function withFaultTest(entry: KnownEntry): KnownEntry {
  const { faults } = entry;
  if (faults === undefined) return entry;
  return { ...entry, isListedFault: (done) => namesOf(done).some((name) => faults.includes(name)) };
}

/** The names in a fault model under which a search may inject this fault. */
function namesOf(done: FaultAction): string[] {
  const fault = done as Fault;
  if (isMiss(done)) return [];
  if (fault.kind === 'failpoint') return [kindOfEffect[fault.effect]];
  if (fault.kind === 'clock-step') return ['clock', 'clock-bump', 'clock-strobe'];
  if (fault.kind === 'disk') return ['disk', 'torn-write'];
  if (fault.kind === 'lose') return ['loss'];
  if (fault.kind === 'repeat') return ['duplicate'];
  return familyOf(fault.kind) === 'partitions' ? ['partition', fault.kind] : [fault.kind];
}
