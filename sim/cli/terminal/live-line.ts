/** An activity whose text changes often, such as a count of runs. */
import { Activity } from '../../io/index.ts';
import type { Io } from './io.ts';

/** Wall-clock milliseconds between updates. */
const BETWEEN = 100;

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
