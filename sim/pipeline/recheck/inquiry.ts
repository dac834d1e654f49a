/** The runs that look for one past failure, one at a time, so that the caller sets their budget. */
import { WARNING_GROUP, type Violation, type Work } from '../../engine/index.ts';
import { mayBeEntryFor, nodeKindOf } from '../../scenario/index.ts';
import type { Failure } from '../../play/index.ts';
import { isSameFailure, pastNewerCheck, type Regression } from './known.ts';
import { CLOSEST_ATTEMPT, nearSchedule } from './near-schedule.ts';
import { nearTimeline } from './near-timeline.ts';
import { Player, type Excuse } from './player.ts';
import { Renaming } from './renaming.ts';

export interface Answer {
  /** The last three leave the question open. */
  readonly outcome: 'still-fails' | 'different' | 'not-found' | 'no-rule' | 'untested' | 'cut';
  readonly failure: Failure | null;
  /** The runs near the saved one. */
  readonly runs: number;
  readonly work: number;
  /** How many of the saved events the code still repeats, if that was measured. */
  readonly repeated?: number;
  /** The saved run went on after a failure that `known` accepts, which may be the saved one. */
  readonly mayBeAccepted?: true;
  /** The saved run has a failure that does not count. */
  readonly excuse?: Excuse;
  /** The first event of the saved schedule that the code no longer has. */
  readonly missedEvent?: string;
  /** The runs of the new search, if there was one. */
  readonly searched?: number;
}

export interface Listener {
  /** Called at once if the saved run has no violation. */
  readonly onSavedRunPassed?: (() => void) | undefined;
  /** Called at once with the first other failure of a run near the saved one. */
  readonly onOtherFailure?: (violation: Violation) => void;
}

/** Between these numbers of runs, the work decides when more of them would prove little. */
export const LEAST_RUNS = 40;
const MOST_RUNS = 400;
const WORK = 200_000;

export class Inquiry {
  readonly known: Regression;
  /** The nodes are programs or classes, so even a short run pays for their start. */
  readonly hasCostlyStart: boolean;
  runs = 0;
  /** The work of its costliest run. */
  mostWork = 0;
  private readonly player: Player;
  private readonly isOver: () => boolean;
  private readonly listener: Listener;
  private readonly hasRule: boolean;
  private readonly renaming = new Renaming();
  /** The runs, without those that try new names for the saved steps. */
  private attempts = 0;
  private hasEndedSavedRun = false;
  private mayBeAccepted = false;
  private excuse: Excuse | undefined;
  private same: Failure | null = null;
  private accepted: Failure | null = null;
  private other: Failure | null = null;

  constructor(known: Regression, isOver: () => boolean, listener: Listener = {}) {
    const { subject, seed, invariant } = known;
    const { invariants, protocol, stopsAtWarning } = subject.prepare(seed).world;
    const isListed = invariants.some(({ id }) => id === invariant);
    const isStop = invariant.startsWith(WARNING_GROUP) && stopsAtWarning !== undefined;
    this.hasRule = isListed || isStop || invariant.startsWith('protocol/');
    this.hasCostlyStart =
      nodeKindOf(subject).runsPrograms === true || protocol.isCostlyToCopy === true;
    this.known = known;
    this.player = new Player(invariant, isOver, known.key);
    this.isOver = isOver;
    this.listener = listener;
  }

  get work(): number {
    return this.player.work;
  }

  get mostRuns(): number {
    return this.work < WORK ? MOST_RUNS : LEAST_RUNS;
  }

  /** How many runs it would make without a budget, at the cost of those so far. */
  get affordableRuns(): number {
    return Math.max(LEAST_RUNS, Math.ceil((WORK * this.runs) / Math.max(1, this.work)));
  }

  /** Whether a run has had a failure that `known` does not accept. */
  get hasFailed(): boolean {
    return this.same !== null || this.other !== null;
  }

  /** Whether a further run may still change the answer. */
  get isOpen(): boolean {
    // Any failure may be the saved one if its rule has a new name.
    const isAnswered = this.same !== null || (!this.hasRule && this.other !== null);
    return !isAnswered && this.runs < this.mostRuns && !this.isOver();
  }

  /** Whether the next run is the saved one, with other names for its timers or messages. */
  get triesNewNames(): boolean {
    return this.renaming.hasGuess;
  }

  /** Plays the saved run. A schedule is played a second time, past steps that no longer fit. */
  *trySavedRun(): Work<void> {
    const runs = this.known.subject.scenario.schedule.length > 0 ? 2 : 1;
    while (this.isOpen && (this.runs < runs || this.triesNewNames)) yield* this.tryNext();
    if (this.hasFailed || this.accepted !== null) yield* this.seekOwnFailure();
  }

  /** Goes on without a budget after another failure, which may hide the saved one. */
  *seekOwnFailure(): Work<void> {
    const runs = this.hasCostlyStart ? LEAST_RUNS : MOST_RUNS;
    while (this.isOpen && this.runs < runs) yield* this.tryNext();
  }

  *tryNext(): Work<void> {
    const { known, player } = this;
    const workBefore = this.work;
    this.runs++;
    const attempt = this.triesNewNames ? CLOSEST_ATTEMPT : this.attempts++;
    const near = (one: Regression): Work<Failure | null> =>
      one.subject.scenario.schedule.length > 0
        ? nearSchedule(one, attempt, player, this.renaming)
        : nearTimeline(one, attempt, player);
    const first = yield* near(known);
    const subject = attempt === 0 && first !== null ? pastNewerCheck(known, first.violation) : null;
    const failure = (subject && (yield* near({ ...known, subject }))) ?? first;
    if (attempt === 0) this.excuse = player.excuse;
    this.mostWork = Math.max(this.mostWork, this.work - workBefore);
    if (failure !== null) this.note(failure);
    if (this.runs > 1 || this.isOver()) return;
    this.hasEndedSavedRun = true;
    if (failure !== null || !this.hasRule || known.isLost) return;
    this.mayBeAccepted = player.accepted.some((entry) => mayBeEntryFor(entry, known));
    if (!this.mayBeAccepted) this.listener.onSavedRunPassed?.();
  }

  /** What the runs so far have shown. */
  answer(): Answer {
    const { runs, work, mayBeAccepted, excuse } = this;
    const failure = this.same ?? this.other ?? this.accepted;
    const outcome = this.outcome();
    const { missedEvent } = this.renaming;
    const doubts = {
      ...(mayBeAccepted && { mayBeAccepted }),
      ...(excuse && { excuse }),
      ...(missedEvent !== undefined && { missedEvent }),
    };
    return { outcome, failure, runs, work, ...(!failure && doubts) };
  }

  private outcome(): Answer['outcome'] {
    if (this.same !== null) return 'still-fails';
    if (this.other !== null) return 'different';
    if (this.accepted !== null) return 'still-fails';
    if (!this.hasRule) return 'no-rule';
    if (!this.hasEndedSavedRun) return 'cut';
    return this.player.hasTested && !this.known.isLost ? 'not-found' : 'untested';
  }

  private note(failure: Failure): void {
    const isSame = isSameFailure(this.known, failure.violation);
    if (failure.violation.isKnown === true) {
      // A file without a key matches other bugs of its rule too, so its own may still come.
      if (isSame) this.accepted ??= failure;
    } else if (isSame) {
      this.same = failure;
    } else if (this.other === null) {
      this.other = failure;
      if (this.hasRule) this.listener.onOtherFailure?.(failure.violation);
    }
  }
}
