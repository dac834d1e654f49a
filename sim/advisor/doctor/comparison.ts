/**
 * With and without: a fault has done what happens with it and does not happen without it. Whatever
 * is violated in both runs is left out, and the rest is compared.
 */
import type { Scenario } from '../../scenario/index.ts';
import { asFarAs, heldTo, type Examined, type Patient } from './patient.ts';

export interface Comparison {
  /** The last run with the fault. */
  readonly run: Examined;
  /** `untested`: no invariant is left that would say anything. */
  readonly result: 'harmless' | 'harmful' | 'untested';
  /** The last run without it; null: there was nothing to compare. */
  readonly control: Examined | null;
  /** Violated without the fault as well. */
  readonly anyway: readonly string[];
}

/** So many invariants may be left out before the rest says nothing any more. */
const MOST_ROUNDS = 4;

/** An examination that has cost so many events compares nothing any more. */
const MOST_EVENTS = 500_000;

/**
 * `controls`: the same run without the fault, and with others that are not to blame for what this
 * one is asked for. Each is tried with another seed as well, for luck is no control.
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
    // Of a run that ended before the fault did nothing is known.
    const isTested = run.held > 0 && (run.isComplete || run.measured.endMs > patient.course.to);
    if (run.violated === null && isTested) return { run, result: 'harmless', control, anyway };
    if (run.violated !== null && !isOver) {
      control = violatedControl(patient, run, controls);
      if (control.violated === null) {
        const result = isRepeated(patient, run) ? 'harmful' : 'untested';
        return { run, result, control, anyway };
      }
      anyway.push(control.violated);
      // A handler that throws ends a run whatever it is held to.
      if (!asked.includes(control.violated)) return { run, result: 'untested', control, anyway };
    }
    const { consistency_requirement: _, invariants: _chosen, ...free } = withFault;
    const left = asked.filter((id) => !anyway.includes(id));
    // What the scenario does not ask for can tell as well, when what it asks for cannot.
    const others = patient.invariantsOf(free).filter((id) => !anyway.includes(id));
    const next = run.violated !== null && left.length > 0 ? left : others;
    const isStuck = next.length === 0 || (run.violated === null && isSame(next, asked));
    if (isOver || (isStuck && (tried !== withFault || run.held > 0))) {
      return { run, result: 'untested', control, anyway };
    }
    // Some need more time to say something, such as those that count from the last fault.
    if (isStuck) tried = { ...withFault, duration: 3 * withFault.duration };
    else asked = next;
  }
}

/**
 * An error that the scenario's own run has shown may show here by chance as well; what it has not
 * shown is the fault's doing.
 */
function isRepeated(patient: Patient, ill: Examined): boolean {
  if (patient.own.violated === null) return true;
  return ['2', '3'].every((more) => {
    const run = patient.run(asFarAs(ill.scenario, ill), `${patient.seed}/${more}`);
    return run.violated !== null;
  });
}

/** The first of them that is violated as well, or one that is not. */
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
