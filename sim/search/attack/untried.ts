/**
 * Chooses the lies to a class, which hides its state and cannot be copied for a trial. It gets
 * several forgeries of a message in a row, and its own checks reject those that a trial would.
 */
import { contentHash } from '../../engine/index.ts';
import { hasEvidence, type Part } from '../../faults/index.ts';

/** How many forgeries of one message are sent. */
const FORGERIES = { withEvidence: 6, without: 2 };
/** How often an extra lie is sent. A class may count a vote twice, or be ready only later. */
const MOST_REPEATS = 3;

export class UntriedLies {
  /** How often each message has been forged, and each extra lie sent. */
  private readonly counts = new Map<number, number>();

  /** The first few different forgeries. Only one for a retransmission, or they would fill a run. */
  choose(truth: Part, forgeries: Iterable<Part>): Part[] {
    const atFirst = hasEvidence(truth) ? FORGERIES.withEvidence : FORGERIES.without;
    const most = this.count('forged', truth) === 1 ? atFirst : 1;
    const chosen = new Map<number, Part>();
    for (const forged of forgeries) {
      if (chosen.set(contentHash([forged]), forged).size === most) break;
    }
    return [...chosen.values()];
  }

  /** Whether to send a message that replaces none. */
  admits(link: string, message: Part): boolean {
    return this.count(link, message) <= MOST_REPEATS;
  }

  private count(use: string, message: Part): number {
    const key = contentHash([use, { ...message, $call: null }]);
    const count = (this.counts.get(key) ?? 0) + 1;
    this.counts.set(key, count);
    return count;
  }
}
