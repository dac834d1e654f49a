/** What became of a check in a run. sim/evidence counts it over all runs. Types only. */

/** Each check has one ending in each run, and any number of notes that explain it. */
export type CheckOutcome = CheckEnding | CheckNote;

/** sim/evidence derives it when the run is over. */
export type CheckEnding = {
  readonly invariant: string;
  /** Its monitor is not `judged`. Such a check is untested if every run says so. */
  readonly isUnjudged?: true;
} & (
  | { readonly outcome: 'held' | 'violated'; readonly cause?: never }
  /** `vacuous`: its monitor says so. `on-demand`: it waits for a report that need not come. */
  | { readonly outcome: 'nothing-to-check'; readonly cause?: 'vacuous' | 'on-demand' }
  | { readonly outcome: 'undecided'; readonly cause: WhyUndecided }
  | { readonly outcome: 'off'; readonly cause: 'skipped' }
);

export type WhyUndecided =
  | WhyDropped
  | `no-${'quiet-phase' | 'end' | 'quorum' | 'final-reads' | 'answer'}`
  | ('checker-gave-up' | 'event-limit' | 'known-failure');

export type LieDoubt =
  /** A lie had lacked a required field. */
  | 'malformed-lie'
  /** A lie had held a message from another run. */
  | 'borrowed-lie'
  /** A class threw after a lie, and has not said which messages its parser accepts. */
  | 'exception-after-lie';

type WhyDropped =
  | LieDoubt
  /** The run had left its `bounds`. */
  | 'beyond-bounds'
  /** The search kept a node down, and the check may need all nodes. */
  | 'node-down'
  /** The check fails in the added time without faults too. */
  | 'added-time'
  /** A fault that the protocol need not tolerate explains the finding. */
  | 'excused'
  /** The test has not asked for the check. */
  | 'unasked';

/**
 * Code that learns why a check cannot decide, or that drops a finding, makes a note: with
 * `noteOutcome`, or in a monitor's `tallied` as the fact `check-outcome`.
 */
export type CheckNote = { readonly invariant: string } & (
  | ProgressNote
  /** What the run did not give the check. */
  | {
      readonly outcome: 'lacks';
      readonly cause: 'subject' | 'decision' | 'quiet-phase' | 'end' | 'quorum' | 'final-reads';
    }
  /** It had a finding, which has failed no run. */
  | { readonly outcome: 'dropped'; readonly cause: WhyDropped }
  /** Its checker could not decide the run's history. `cause` is the checker's own reason. */
  | { readonly outcome: 'gave-up'; readonly cause: string }
  /** The run reached `max_events` before its end, at which the check looks. */
  | { readonly outcome: 'cut-short'; readonly cause?: never }
  /** A phase that Schism has added to the run ended with an error. `cause` is its first line. */
  | { readonly outcome: 'abandoned'; readonly phase: AddedPhase; readonly cause: string }
);

export type AddedPhase = 'bare-quorum' | 'further-requests' | 'lasting-faults' | 'long-run';

/** A check of progress is `decided` or `open`. Each other note adds why, or what it has seen. */
type ProgressNote =
  | { readonly outcome: 'decided'; readonly cause?: 'single-decision' }
  | { readonly outcome: 'open'; readonly cause?: never }
  /**
   * It saw a stall, which a fault may explain. `cause` is that fault, as a story tells it. With
   * `isFinal`, that was on a copy of the run, so nothing that the run does later makes it void.
   */
  | { readonly outcome: 'excused'; readonly cause: string; readonly isFinal?: boolean }
  /** A limit on events ended it before its deadline: that of a search's check, or the run's. */
  | { readonly outcome: 'cut'; readonly cause: 'check' | 'run' }
  /** A member stayed behind, as it may in some right code, and the test has not named the check. */
  | { readonly outcome: 'stalled'; readonly cause: 'unasked' | 'idle' }
  /** It saw a stall, which is a bug or not by something that the class has not stated. */
  | { readonly outcome: 'stalled'; readonly cause: 'quorum-unstated' | 'timeout-unstated' };
