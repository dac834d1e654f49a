/** Turns a comparison of runs with and without a fault into evidence and remedies. */
import type { Comparison } from './comparison.ts';
import { curesOf, remedyOf } from './cures.ts';
import { seen, type Evidence, type Remedy } from './finding.ts';
import { outcomeOf, type Patient } from './patient.ts';

/** `how` describes the run with the fault, and `instead` describes the control run. */
export function evidenceOf(
  { run, result, control, anyway }: Comparison,
  how: string,
  instead: string,
): Evidence[] {
  const evidence = [seen(`${how}: ${outcomeOf(run)}`)];
  if (run.violated !== null && control !== null) {
    const isLuck = result !== 'harmful' && control.violated === null;
    const luck = isLuck ? '; however, the fault is harmless with another seed' : '';
    evidence.push(seen(`${instead}: ${outcomeOf(control)}${luck}`));
  }
  if (anyway.length > 0) {
    evidence.push(seen(`ignored because also violated ${instead}: ${anyway.join(', ')}`));
  }
  return evidence;
}

export function remediesOf(patient: Patient, { run, result }: Comparison): Remedy[] {
  return result === 'harmful' ? curesOf(patient, run).map(remedyOf) : [];
}
