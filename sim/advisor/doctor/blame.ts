/** What a comparison of runs with and without a fault says: evidence, and what would help. */
import type { Comparison } from './comparison.ts';
import { curesOf, remedyOf } from './cures.ts';
import { seen, type Evidence, type Remedy } from './finding.ts';
import { outcomeOf, type Patient } from './patient.ts';

/** `how`: with which fault it was run; `control`: with what instead. */
export function evidenceOf(
  { run, result, control, anyway }: Comparison,
  how: string,
  instead: string,
): Evidence[] {
  const evidence = [seen(`${how}: ${outcomeOf(run)}`)];
  if (run.violated !== null && control !== null) {
    const isLuck = result !== 'harmful' && control.violated === null;
    const luck = isLuck ? '; but with another seed the fault does no harm' : '';
    evidence.push(seen(`${instead}: ${outcomeOf(control)}${luck}`));
  }
  if (anyway.length > 0) {
    evidence.push(seen(`not counted, for violated ${instead} as well: ${anyway.join(', ')}`));
  }
  return evidence;
}

export function remediesOf(patient: Patient, { run, result }: Comparison): Remedy[] {
  return result === 'harmful' ? curesOf(patient, run).map(remedyOf) : [];
}
