/** Turns a comparison of runs with and without a fault into evidence and remedies. */
import type { Comparison } from './comparison.ts';
import { findFixes, remedyOf } from './fixes.ts';
import { seen, type Evidence, type Remedy } from './finding.ts';
import { describeOutcome, type VariantRunner } from './variant-runner.ts';

/** `how` describes the run with the fault, and `instead` describes the control run. */
export function evidenceOf(
  { run, result, control, alsoInControl }: Comparison,
  how: string,
  instead: string,
): Evidence[] {
  const evidence = [seen(`${how}: ${describeOutcome(run)}`)];
  if (run.violated !== null && control !== null) {
    const isSeedDependent = result !== 'harmful' && control.violated === null;
    const caveat = isSeedDependent ? '; however, the fault is harmless with another seed' : '';
    evidence.push(seen(`${instead}: ${describeOutcome(control)}${caveat}`));
  }
  if (alsoInControl.length > 0) {
    evidence.push(seen(`ignored because also violated ${instead}: ${alsoInControl.join(', ')}`));
  }
  return evidence;
}

export function remediesOf(runner: VariantRunner, { run, result }: Comparison): Remedy[] {
  return result === 'harmful' ? findFixes(runner, run).map(remedyOf) : [];
}
