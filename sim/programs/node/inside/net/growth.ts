/**
 * Finds a storm inside one connection. All writes of a tick travel as one segment, so the engine
 * sees no more events than in any other exchange.
 */
import { running } from '../../runtime.ts';

/** A bulk transfer grows in one direction only, and a large batch grows at once. */
const DOUBLINGS = 5;

/** How often an amount has been at least twice what it was at the last such time. */
class Doublings {
  count = 0;
  private record = 1;

  note(amount: number): void {
    if (amount < 2 * this.record) return;
    this.record = amount;
    this.count++;
  }
}

export class Growth {
  private readonly bytesIn = new Doublings();
  private readonly writesOut = new Doublings();
  /** Since the last segment was sent. */
  private bytes = 0;
  private writes = 0;

  read(bytes: number): void {
    this.bytes += bytes;
  }
  wrote(): void {
    this.writes++;
    if (this.bytesIn.count >= DOUBLINGS && this.writesOut.count >= DOUBLINGS)
      running().checkLimit('answers', this.writes);
  }
  flushed(): void {
    this.bytesIn.note(this.bytes);
    this.writesOut.note(this.writes);
    this.bytes = this.writes = 0;
  }
}
