/** What became of a check of progress in a run. Types only. */

/** A check is `decided` or `open` in a run. Each other outcome adds why, or what it has seen. */
export type CheckOutcome = { readonly invariant: string } & (
  | { readonly outcome: 'decided'; readonly cause?: 'single-decision' }
  | { readonly outcome: 'open'; readonly cause?: never }
  /**
   * It saw a stall, which a fault may explain. `cause` is that fault, as a story tells it. With
   * `isFinal`, that was on a copy of the run, so nothing that the run does later makes it void.
   */
  | { readonly outcome: 'excused'; readonly cause: string; readonly isFinal?: boolean }
  /** A limit on events ended it before its deadline: that of a search's check, or the run's. */
  | { readonly outcome: 'cut'; readonly cause: 'check' | 'run' }
  /** It saw a stall under a demand that the test has not made. */
  | { readonly outcome: 'stalled'; readonly cause: 'unasked' | 'idle' | 'further-requests' }
);
