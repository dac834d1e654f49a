/** What a node remembers of its interruptions; see `pauses.ts`. */
import type { Untrapped } from '../../machine/index.ts';

export class Pauses {
  /** The time and the count of calls at which its pauses so far have been earned. */
  paidAt = 0;
  paidAtCall = 0;
  /** No thread is paused after this time. */
  lastEnd = 0;
  /** By site: the pauses so far, and the visits in the current moment. */
  readonly taken = new Map<number, number>();
  readonly visits = new Map<number, number>();
  moment = 0;
  untrapped: Untrapped | undefined;
}
