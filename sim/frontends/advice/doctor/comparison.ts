/**
 * Compares runs with and without a fault. The fault is blamed only for violations that the control
 * run does not have. Invariants that both runs violate are excluded, and the comparison is repeated
 * with the rest.
 */
import type { Scenario } from '../../../scenario/index.ts';
import { withEventLimitOf, type VariantRun, type VariantRunner } from './variant-runner.ts';

export interface Comparison {
  /** The last run with the fault. */
  readonly run: VariantRun;
  /** `untested`: no remaining invariant was exercised. */
  readonly result: 'harmless' | 'harmful' | 'untested';
  /** The last control run, or null if none was needed. */
  readonly control: VariantRun | null;
  /** Invariants that a control run violates too. */
  readonly alsoInControl: readonly string[];
}

/** The maximum number of times that the comparison is repeated. */
const MAX_ROUNDS = 4;

/** Comparisons stop once the whole diagnosis has simulated this many events. */
const MAX_EVENTS = 500_000;

/**
 * `controls` are the same scenario without the fault, or with a harmless fault in its place. Each
 * control runs with two seeds, because it might pass with one by coincidence.
 */
export function compare(
  runner: VariantRunner,
  withFault: Scenario,
  controls: readonly Scenario[],
): Comparison {
  const alsoInControl: string[] = [];
  let tried = withFault;
  let asked = runner.invariantsOf(withFault);
  let control: VariantRun | null = null;
  for (let round = 0; ; round++) {
    const run = runner.run(runner.withInvariants(tried, asked));
    const isOver = round === MAX_ROUNDS || runner.spent > MAX_EVENTS;
    // A run that ended before the fault was over proves nothing.
    const isTested = run.held > 0 && (run.isComplete || run.measured.endMs > runner.faultWindow.to);
    if (run.violated === null && isTested)
      return { run, result: 'harmless', control, alsoInControl };
    if (run.violated !== null && !isOver) {
      control = violatedControl(runner, run, controls);
      if (control.violated === null) {
        const result = isRepeated(runner, run) ? 'harmful' : 'untested';
        return { run, result, control, alsoInControl };
      }
      alsoInControl.push(control.violated);
      // An exception in a handler ends the run whichever invariants are checked.
      if (!asked.includes(control.violated))
        return { run, result: 'untested', control, alsoInControl };
    }
    const { consistency_requirement: _, invariants: _chosen, ...free } = withFault;
    const left = asked.filter((id) => !alsoInControl.includes(id));
    // If the scenario's level is not exercised, fall back on the protocol's own.
    const others = runner.invariantsOf(free).filter((id) => !alsoInControl.includes(id));
    const next = run.violated !== null && left.length > 0 ? left : others;
    const isStuck = next.length === 0 || (run.violated === null && isSame(next, asked));
    if (isOver || (isStuck && (tried !== withFault || run.held > 0))) {
      return { run, result: 'untested', control, alsoInControl };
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
function isRepeated(runner: VariantRunner, failing: VariantRun): boolean {
  if (runner.original.violated === null) return true;
  return ['2', '3'].every((more) => {
    const run = runner.run(withEventLimitOf(failing.scenario, failing), `${runner.seed}/${more}`);
    return run.violated !== null;
  });
}

/** Returns the first control run with a violation, or else a passing one. */
function violatedControl(
  runner: VariantRunner,
  failing: VariantRun,
  controls: readonly Scenario[],
): VariantRun {
  const asked = runner.invariantsOf(failing.scenario);
  let run: VariantRun | null = null;
  for (const seed of [runner.seed, `${runner.seed}/again`]) {
    for (const control of controls) {
      run = runner.run(withEventLimitOf(runner.withInvariants(control, asked), failing), seed);
      if (run.violated !== null) return run;
    }
  }
  if (run === null) throw new Error('a comparison needs a control');
  return run;
}

function isSame(a: readonly string[], b: readonly string[]): boolean {
  return a.length === b.length && a.every((id) => b.includes(id));
}
