/** Searches for a change with which a failing run passes, one experiment at a time. */
import type { Scenario } from '../../../scenario/index.ts';
import {
  withDefaults,
  withKeys,
  withMoreNodes,
  withoutMutants,
  withoutOptions,
  withOtherValues,
  withQuorums,
  type Change,
  type ObservedScenario,
} from './changes.ts';
import type { Remedy } from './finding.ts';
import { withOtherProtocols } from './other-protocols.ts';
import {
  withEventLimitOf,
  describeOutcome,
  type VariantRun,
  type VariantRunner,
} from './variant-runner.ts';

export interface Fix {
  readonly change: Change;
  /** The failing run, repeated with the change. */
  readonly run: VariantRun;
}

/** The event budget of one search for fixes. No experiment starts after it is spent. */
const MAX_EVENTS = 300_000;

/**
 * Returns the fixes from the first category that has any. Mutants are tried before settings, and
 * options that the scenario sets before those that it does not.
 */
export function findFixes(runner: VariantRunner, failing: VariantRun): readonly Fix[] {
  const { scenario, monitor, violated } = failing;
  const subject: ObservedScenario = { scenario, entry: runner.entry, monitor };
  const trial = new Trial(runner, failing);
  const single = [
    () => withoutMutants(subject),
    () => withKeys(subject),
    () => withMoreNodes(subject),
    () => withQuorums(subject),
    () => withDefaults(subject),
    () => withOtherValues(subject, 'set'),
  ];
  for (const changes of single) {
    const fixes = trial.of(changes());
    if (fixes.length > 0) return fixes;
  }
  const together = fewestOptions(subject, trial);
  if (together !== null) return [together];
  const others = trial.of(withOtherProtocols(runner, subject, violated ?? ''), 1);
  return others.length > 0 ? others : trial.of(withOtherValues(subject, 'unset'));
}

export function remedyOf({ change, run }: Fix): Remedy {
  return { change: change.text, outcome: describeOutcome(run) };
}

/**
 * Runs `scenario`, and returns the run if the invariant that `failing` violated is exercised and
 * holds. The run may violate another invariant, which then has a separate cause.
 */
export function runIfFixed(
  runner: VariantRunner,
  scenario: Scenario,
  failing: VariantRun,
): VariantRun | null {
  const run = runner.run(scenario, failing.seed);
  const isOther = run.violated !== null && run.violated !== failing.violated;
  const judged =
    isOther && failing.violated !== null
      ? runner.run(runner.withInvariants(scenario, [failing.violated]), failing.seed)
      : run;
  if (judged.violated !== null || !judged.isComplete) return null;
  const verdict = judged.measured.verdicts.find(({ id }) => id === failing.violated);
  // There is no verdict if the protocol lacks the invariant, or if the violation was an exception
  // that no longer occurs.
  const isAsked =
    failing.violated !== null && runner.invariantsOf(scenario).includes(failing.violated);
  // A history without a success is untested, but it no longer has the wrong answer.
  const isUnanswered = verdict?.id.startsWith('history/') && judged.measured.served.length === 0;
  const holds = verdict?.outcome === 'holds' || isUnanswered === true;
  return holds || (verdict === undefined && !isAsked) ? run : null;
}

/** Finds a minimal set of options to reset, for when no single option is enough. */
function fewestOptions(subject: ObservedScenario, trial: Trial): Fix | null {
  const options = Object.keys(subject.scenario.options);
  let [best] = options.length < 2 ? [] : trial.of(withoutOptions(subject, options));
  let names = options;
  for (const name of options) {
    if (best === undefined) return null;
    const fewer = names.filter((other) => other !== name);
    const [fix] = trial.of(withoutOptions(subject, fewer));
    if (fix === undefined) continue;
    best = fix;
    names = fewer;
  }
  return best ?? null;
}

/** Tries changes on a failing run, and confirms them with other seeds. */
class Trial {
  private readonly runner: VariantRunner;
  private readonly failing: VariantRun;
  private readonly limit: number;
  private others: readonly VariantRun[] | null = null;

  constructor(runner: VariantRunner, failing: VariantRun) {
    this.runner = runner;
    this.failing = failing;
    this.limit = runner.spent + MAX_EVENTS;
  }

  /** Returns up to `most` changes that fix the run. */
  of(changes: readonly Change[], most = 3): Fix[] {
    const { runner } = this;
    const fixes: Fix[] = [];
    for (const change of changes) {
      if (runner.spent > this.limit || fixes.length === most) break;
      const run = runIfFixed(runner, change.scenario, this.failing);
      if (run !== null && this.isComparable(run, change) && this.lasts(change)) {
        fixes.push({ change, run });
      }
    }
    return fixes;
  }

  /** Whether the fix works with another seed, and does not merely postpone the violation. */
  private lasts({ scenario, about, culprit }: Change): boolean {
    const { runner, failing } = this;
    const { violated } = failing;
    if (violated === null || about === 'protocol') return true;
    const asked = runner.withInvariants(scenario, [violated]);
    const passes = (other: Scenario, seed: string) => runner.run(other, seed).violated === null;
    return (
      this.otherRuns.every((other) => passes(withEventLimitOf(asked, other), other.seed)) &&
      (!/_ms\b/.test(culprit) || passes({ ...asked, duration: 5 * asked.duration }, failing.seed))
    );
  }

  /**
   * Whether the run is comparable: its schedule ran, clients were served, and no lie is missing.
   */
  private isComparable({ missed, monitor, measured }: VariantRun, { about }: Change): boolean {
    // Without the mutant, the steps that trigger it may be impossible.
    if (about === 'mutant') return true;
    const isServed = this.failing.measured.served.length === 0 || measured.served.length > 0;
    const isPerformed = missed.length === 0 || this.mayBreakSchedule.includes(about);
    return isServed && isPerformed && monitor.byzantine.size >= this.failing.monitor.byzantine.size;
  }

  /**
   * Kinds of change that may legitimately make schedule steps impossible: a larger quorum or
   * another protocol needs different steps. An option that does so may only be hiding the bug.
   */
  private get mayBreakSchedule(): readonly Change['about'][] {
    const isBft = this.runner.entry.lies !== undefined;
    return isBft ? ['quorum', 'protocol', 'size'] : ['quorum', 'protocol'];
  }

  /**
   * A run with another seed and the same violation. It exposes changes that only shift the
   * randomness.
   */
  private get otherRuns(): readonly VariantRun[] {
    if (this.others !== null) return this.others;
    const { runner, failing } = this;
    for (const more of ['2', '3']) {
      const other = runner.run(failing.scenario, `${runner.seed}/${more}`);
      if (other.violated === failing.violated) return (this.others = [other]);
    }
    return (this.others = []);
  }
}
