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

interface Running {
  readonly now: number;
  readonly counters: { readonly events: number };
}

/** The virtual time tells a slow run from one that never ends. */
export function runProgressText({ now, counters }: Running, run?: number): string {
  const text = `${number(Math.floor(now / 1000))} virtual ms, ${number(counters.events)} events`;
  return run === undefined ? text : `run ${number(run + 1)}: ${text}`;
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
