/** Looks for the change that makes a violated run hold: one experiment after the other. */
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
  /** The run that was violated, with the change. */
  readonly run: Examined;
}

/** Events that a search for cures may cost: no new experiment begins when they are spent. */
const MOST_EVENTS = 300_000;

/**
 * The changes that help, of the first kind of which one does: a deliberate error goes before a
 * setting, what is written before what is left out. `ill` is a run that was violated.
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
    () => withOtherWords(subject, 'written'),
  ];
  for (const changes of single) {
    const cures = trial.of(changes());
    if (cures.length > 0) return cures;
  }
  const together = fewestOptions(subject, trial);
  if (together !== null) return [together];
  const others = trial.of(withOtherProtocols(patient, subject, violated ?? ''), 1);
  return others.length > 0 ? others : trial.of(withOtherWords(subject, 'left out'));
}

export function remedyOf({ change, run }: Cure): Remedy {
  return { change: change.text, outcome: outcomeOf(run) };
}

/**
 * A run of this scenario, if what was violated in another one is put to the test in it, and holds.
 * Something else may be violated in it: that has a cause of its own.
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
  // Another protocol does not know it; and that a handler throws has a verdict only when it does.
  const isAsked = ill.violated !== null && patient.invariantsOf(scenario).includes(ill.violated);
  return verdict?.outcome === 'holds' || (verdict === undefined && !isAsked) ? run : null;
}

/** When no single option makes the difference: as few of them as do together. */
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

/** Tries changes on a run that was violated, and on the same with other seeds. */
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

  /** Those that help, the first few. */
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

  /** It helps with another seed, and a longer time has not only put off what would happen. */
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

  /** It has done what the violated one had done: no lie is missing, and clients were served. */
  private isSameCourse({ missed, watch, measured }: Examined, { about }: Change): boolean {
    // Without a deliberate error the steps that lead to it may lead nowhere.
    if (about === 'mutant') return true;
    const isServed = this.ill.measured.served.length === 0 || measured.served.length > 0;
    const isPerformed = missed.length === 0 || this.maySpoil.includes(about);
    return isServed && isPerformed && watch.liars.size >= this.ill.watch.liars.size;
  }

  /**
   * A greater quorum is not reached by the same steps, and another protocol has others; an option
   * after which they cannot be performed may only have spoilt them.
   */
  private get maySpoil(): readonly Change['about'][] {
    const isMadeForLiars = this.patient.entry.lies !== undefined;
    return isMadeForLiars ? ['quorum', 'protocol', 'size'] : ['quorum', 'protocol'];
  }

  /** Another seed with which the same goes wrong: a change that moves chance alone fails there. */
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
