/** Searches for a change with which a failing run passes, one experiment at a time. */
import type { Scenario } from '../../scenario/index.ts';
import {
  withDefaults,
  withKeys,
  withMoreNodes,
  withoutMutants,
  withoutOptions,
  withOtherWords,
  withQuorums,
  type Change,
  type Watched,
} from './changes.ts';
import type { Remedy } from './finding.ts';
import { withOtherProtocols } from './other-protocols.ts';
import { asFarAs, heldTo, outcomeOf, type Examined, type Patient } from './patient.ts';

export interface Cure {
  readonly change: Change;
  /** The failing run, repeated with the change. */
  readonly run: Examined;
}

/** The event budget of one search for fixes. No experiment starts after it is spent. */
const MOST_EVENTS = 300_000;

/**
 * Returns the fixes from the first category that has any. Mutants are tried before settings, and
 * options that the scenario sets before those that it does not.
 */
export function curesOf(patient: Patient, ill: Examined): readonly Cure[] {
  const { scenario, watch, violated } = ill;
  const subject: Watched = { scenario, entry: patient.entry, watch };
  const trial = new Trial(patient, ill);
  const single = [
    () => withoutMutants(subject),
    () => withKeys(subject),
    () => withMoreNodes(subject),
    () => withQuorums(subject),
    () => withDefaults(subject),
    () => withOtherWords(subject, 'set'),
  ];
  for (const changes of single) {
    const cures = trial.of(changes());
    if (cures.length > 0) return cures;
  }
  const together = fewestOptions(subject, trial);
  if (together !== null) return [together];
  const others = trial.of(withOtherProtocols(patient, subject, violated ?? ''), 1);
  return others.length > 0 ? others : trial.of(withOtherWords(subject, 'unset'));
}

export function remedyOf({ change, run }: Cure): Remedy {
  return { change: change.text, outcome: outcomeOf(run) };
}

/**
 * Runs `scenario`, and returns the run if the invariant that `ill` violated is exercised and holds.
 * The run may violate another invariant, which then has a separate cause.
 */
export function wellRun(patient: Patient, scenario: Scenario, ill: Examined): Examined | null {
  const run = patient.run(scenario, ill.seed);
  const isOther = run.violated !== null && run.violated !== ill.violated;
  const judged =
    isOther && ill.violated !== null
      ? patient.run(heldTo(scenario, [ill.violated]), ill.seed)
      : run;
  if (judged.violated !== null || !judged.isComplete) return null;
  const verdict = judged.measured.verdicts.find(({ id }) => id === ill.violated);
  // There is no verdict if the protocol lacks the invariant, or if the violation was an exception
  // that no longer occurs.
  const isAsked = ill.violated !== null && patient.invariantsOf(scenario).includes(ill.violated);
  return verdict?.outcome === 'holds' || (verdict === undefined && !isAsked) ? run : null;
}

/** Finds a minimal set of options to reset, for when no single option is enough. */
function fewestOptions(subject: Watched, trial: Trial): Cure | null {
  const options = Object.keys(subject.scenario.options);
  let [best] = options.length < 2 ? [] : trial.of(withoutOptions(subject, options));
  let names = options;
  for (const name of options) {
    if (best === undefined) return null;
    const fewer = names.filter((other) => other !== name);
    const [cure] = trial.of(withoutOptions(subject, fewer));
    if (cure === undefined) continue;
    best = cure;
    names = fewer;
  }
  return best ?? null;
}

/** Tries changes on a failing run, and confirms them with other seeds. */
class Trial {
  private readonly patient: Patient;
  private readonly ill: Examined;
  private readonly limit: number;
  private others: readonly Examined[] | null = null;

  constructor(patient: Patient, ill: Examined) {
    this.patient = patient;
    this.ill = ill;
    this.limit = patient.spent + MOST_EVENTS;
  }

  /** Returns up to `most` changes that fix the run. */
  of(changes: readonly Change[], most = 3): Cure[] {
    const { patient } = this;
    const cures: Cure[] = [];
    for (const change of changes) {
      if (patient.spent > this.limit || cures.length === most) break;
      const run = wellRun(patient, change.scenario, this.ill);
      if (run !== null && this.isSameCourse(run, change) && this.lasts(change)) {
        cures.push({ change, run });
      }
    }
    return cures;
  }

  /** Whether the fix works with another seed, and does not merely postpone the violation. */
  private lasts({ scenario, about, culprit }: Change): boolean {
    const { patient, ill } = this;
    const { violated } = ill;
    if (violated === null || about === 'protocol') return true;
    const asked = heldTo(scenario, [violated]);
    const isWell = (other: Scenario, seed: string) => patient.run(other, seed).violated === null;
    return (
      this.otherRuns.every((other) => isWell(asFarAs(asked, other), other.seed)) &&
      (!/_ms\b/.test(culprit) || isWell({ ...asked, duration: 5 * asked.duration }, ill.seed))
    );
  }

  /**
   * Whether the run is comparable: its schedule ran, clients were served, and no lie is missing.
   */
  private isSameCourse({ missed, watch, measured }: Examined, { about }: Change): boolean {
    // Without the mutant, the steps that trigger it may be impossible.
    if (about === 'mutant') return true;
    const isServed = this.ill.measured.served.length === 0 || measured.served.length > 0;
    const isPerformed = missed.length === 0 || this.maySpoil.includes(about);
    return isServed && isPerformed && watch.liars.size >= this.ill.watch.liars.size;
  }

  /**
   * Kinds of change that may legitimately make schedule steps impossible: a larger quorum or
   * another protocol needs different steps. An option that does so may only be hiding the bug.
   */
  private get maySpoil(): readonly Change['about'][] {
    const isMadeForLiars = this.patient.entry.lies !== undefined;
    return isMadeForLiars ? ['quorum', 'protocol', 'size'] : ['quorum', 'protocol'];
  }

  /**
   * A run with another seed and the same violation. It exposes changes that only shift the
   * randomness.
   */
  private get otherRuns(): readonly Examined[] {
    if (this.others !== null) return this.others;
    const { patient, ill } = this;
    for (const more of ['2', '3']) {
      const other = patient.run(ill.scenario, `${patient.seed}/${more}`);
      if (other.violated === ill.violated) return (this.others = [other]);
    }
    return (this.others = []);
  }
}
