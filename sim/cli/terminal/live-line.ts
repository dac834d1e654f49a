/** An activity whose text changes often, such as a count of runs. */
import { Activity, number } from '../../support/io/index.ts';
import type { Io } from './io.ts';

/** Wall-clock milliseconds between updates. */
const BETWEEN = 100;

/** `9,012` or `0.25`: how many in a second. Slow work must not look as if it had stopped. */
export function perSecond(done: number, passedMs: number): string {
  const rate = passedMs > 0 ? (1000 * done) / passedMs : 0;
  return rate < 10 ? `${Number(rate.toPrecision(2))}` : number(Math.round(rate));
}

export class LiveLine {
  private readonly io: Io;
  private readonly activity = new Activity();
  private next = 0;

  constructor(io: Io) {
    this.io = io;
  }

  /** Shows the text, unless the last update was too recent. */
  show(text: () => string): void {
    const clock = this.io.clock();
    if (clock < this.next) return;
    this.next = clock + BETWEEN;
    this.activity.show(text());
  }

  clear(): void {
    this.next = 0;
    this.activity.clear();
  }
}
