/** A node's own clock: true time plus an offset that may grow (drift), in integer microseconds. */
import { ensure } from '../simulator-bug.ts';

export class Clock {
  /** How far the clock is ahead of true time at `since`, in microseconds. */
  private offset = 0;
  /** Microseconds gained per second. */
  private ppm = 0;
  private since = 0;
  /** The sum of all jumps, which is part of the offset. */
  private jumped = 0;
  /** The last monotonic reading, and its true time. */
  private lastReading = 0;
  private lastReadAt = 0;

  /** The clock's reading in microseconds at true time `now`. */
  read(now: number): number {
    if (this.ppm === 0) return now + this.offset;
    return now + this.offset + Math.floor(((now - this.since) * this.ppm) / 1_000_000);
  }

  /** The reading without jumps. It never decreases. */
  readMonotonic(now: number): number {
    const reading = this.read(now) - this.jumped;
    // The end of a run may set true time back to its limit. A fault may have a fractional time.
    ensure(
      now < this.lastReadAt || reading >= this.lastReading - 1,
      'a monotonic clock never goes back',
    );
    this.lastReading = reading;
    this.lastReadAt = now;
    return reading;
  }

  /** The true duration in microseconds of a duration on this clock. */
  duration(localUs: number): number {
    if (this.ppm === 0) return localUs;
    return Math.max(1, Math.floor((localUs * 1_000_000) / (1_000_000 + this.ppm)));
  }

  /** The clock jumps by `byUs`, forwards or back. */
  step(byUs: number): void {
    this.offset += byUs;
    this.jumped += byUs;
  }

  /** From `now` on the clock gains `ppm` microseconds a second (more than -1,000,000). */
  drift(now: number, ppm: number): void {
    // Later readings are compared with this one, since they have another rate than earlier ones.
    this.readMonotonic(now);
    this.offset = this.read(now) - now;
    this.since = now;
    this.ppm = ppm;
  }

  get driftPpm(): number {
    return this.ppm;
  }

  fork(): Clock {
    const copy = new Clock();
    copy.offset = this.offset;
    copy.ppm = this.ppm;
    copy.since = this.since;
    copy.jumped = this.jumped;
    copy.lastReading = this.lastReading;
    copy.lastReadAt = this.lastReadAt;
    return copy;
  }

  /** The values that matter when worlds are compared. */
  hashable(now: number): readonly number[] {
    const seen = [this.read(now) - now, this.ppm];
    return this.jumped === 0 ? seen : [...seen, this.jumped];
  }
}
