/**
 * Compares runs with and without a fault. The fault is blamed only for violations that the control
 * run does not have. Invariants that both runs violate are excluded, and the comparison is repeated
 * with the rest.
 */
import type { Scenario } from '../../scenario/index.ts';
import { asFarAs, heldTo, type Examined, type Patient } from './patient.ts';

export interface Comparison {
  /** The last run with the fault. */
  readonly run: Examined;
  /** `untested`: no remaining invariant was exercised. */
  readonly result: 'harmless' | 'harmful' | 'untested';
  /** The last control run, or null if none was needed. */
  readonly control: Examined | null;
  /** Invariants that a control run violates too. */
  readonly anyway: readonly string[];
}

/** The maximum number of times that the comparison is repeated. */
const MOST_ROUNDS = 4;

/** Comparisons stop once the whole diagnosis has simulated this many events. */
const MOST_EVENTS = 500_000;

/**
 * `controls` are the same scenario without the fault, or with a harmless fault in its place. Each
 * control runs with two seeds, because it might pass with one by coincidence.
 */
export function compare(
  patient: Patient,
  withFault: Scenario,
  controls: readonly Scenario[],
): Comparison {
  const anyway: string[] = [];
  let tried = withFault;
  let asked = patient.invariantsOf(withFault);
  let control: Examined | null = null;
  for (let round = 0; ; round++) {
    const run = patient.run(heldTo(tried, asked));
    const isOver = round === MOST_ROUNDS || patient.spent > MOST_EVENTS;
    // A run that ended before the fault was over proves nothing.
    const isTested = run.held > 0 && (run.isComplete || run.measured.endMs > patient.course.to);
    if (run.violated === null && isTested) return { run, result: 'harmless', control, anyway };
    if (run.violated !== null && !isOver) {
      control = violatedControl(patient, run, controls);
      if (control.violated === null) {
        const result = isRepeated(patient, run) ? 'harmful' : 'untested';
        return { run, result, control, anyway };
      }
      anyway.push(control.violated);
      // An exception in a handler ends the run whichever invariants are checked.
      if (!asked.includes(control.violated)) return { run, result: 'untested', control, anyway };
    }
    const { consistency_requirement: _, invariants: _chosen, ...free } = withFault;
    const left = asked.filter((id) => !anyway.includes(id));
    // If the scenario's invariants are not exercised, fall back on the protocol's defaults.
    const others = patient.invariantsOf(free).filter((id) => !anyway.includes(id));
    const next = run.violated !== null && left.length > 0 ? left : others;
    const isStuck = next.length === 0 || (run.violated === null && isSame(next, asked));
    if (isOver || (isStuck && (tried !== withFault || run.held > 0))) {
      return { run, result: 'untested', control, anyway };
    }
    // Some invariants need a longer run, such as those whose deadline starts at the last fault.
    if (isStuck) tried = { ...withFault, duration: 3 * withFault.duration };
    else asked = next;
  }
}

/**
 * If the original run has a violation, the same bug may appear here regardless of the fault. The
 * fault is then blamed only if two more seeds fail too.
 */
function isRepeated(patient: Patient, ill: Examined): boolean {
  if (patient.own.violated === null) return true;
  return ['2', '3'].every((more) => {
    const run = patient.run(asFarAs(ill.scenario, ill), `${patient.seed}/${more}`);
    return run.violated !== null;
  });
}

/** Returns the first control run with a violation, or else a passing one. */
function violatedControl(patient: Patient, ill: Examined, controls: readonly Scenario[]): Examined {
  const asked = patient.invariantsOf(ill.scenario);
  let run: Examined | null = null;
  for (const seed of [patient.seed, `${patient.seed}/again`]) {
    for (const control of controls) {
      run = patient.run(asFarAs(heldTo(control, asked), ill), seed);
      if (run.violated !== null) return run;
    }
  }
  if (run === null) throw new Error('a comparison needs a control');
  return run;
}

function isSame(a: readonly string[], b: readonly string[]): boolean {
  return a.length === b.length && a.every((id) => b.includes(id));
}
