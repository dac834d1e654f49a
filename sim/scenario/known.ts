/** All failures that a scenario accepts. */
import type { FaultAction, KnownEntry } from '../engine/index.ts';
import {
  familyOf,
  faultNames,
  isArming,
  isMiss,
  kindOfEffect,
  type Fault,
} from '../faults/index.ts';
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
  if (fault.kind === 'failpoint') return [kindOfEffect[fault.effect]];
  if (fault.kind === 'clock-step') return ['clock', 'clock-bump', 'clock-strobe'];
  if (fault.kind === 'disk')
    return fault.problem === 'torn-write' ? ['torn-write', 'disk'] : ['disk'];
  if (fault.kind === 'one-sided-break') return [fault.kind, 'break', 'blackhole'];
  if (fault.kind === 'stall') return ['stall', 'delay'];
  if (fault.kind === 'lose') return ['loss'];
  if (fault.kind === 'repeat') return ['duplicate'];
  if (familyOf(fault.kind) === 'partitions') return ['partition', fault.kind];
  return faultNames.filter((name) => name === fault.kind);
}
