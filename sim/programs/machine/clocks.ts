/** A program's two clocks and its seeded random number generator. */

/**
 * After this many clock reads in one tick, each read advances time, so that busy-wait loops end.
 */
const FREE_CLOCK_READS = 10_000;

const STEP = 0x9e3779b9;

export class Machine {
  /** Milliseconds since 1970 on the wall clock, which may jump. */
  wall = 0;
  /** Milliseconds on the monotonic clock, which timers and performance.now() use. */
  steady = 0;
  /** How far `steady` has drifted ahead of the true time. */
  drift = 0;
  /** The latest time on that clock that the program has read, which may be ahead of `steady`. */
  latestReading?: number;
  /** Until this time on that clock, a synchronous call has waited for the disk. */
  blockedUntil?: number;
  started = 0;
  startedSteady = 0;
  /** How many random numbers it has drawn. */
  draws = 0;
  protected clockReads = 0;
  private state: number;

  constructor(seed: number) {
    this.state = seed >>> 0 || 1;
  }

  /** Never goes back, because ids that were drawn already would be drawn again. */
  skipDrawsTo(draws: number): void {
    if (draws <= this.draws) return;
    this.state = (this.state + Math.imul(draws - this.draws, STEP)) | 0;
    this.draws = draws;
  }
  random32(): number {
    this.draws++;
    let z = (this.state = (this.state + STEP) | 0);
    z = Math.imul(z ^ (z >>> 16), 0x21f0aaad);
    z = Math.imul(z ^ (z >>> 15), 0x735a2d97);
    return (z ^ (z >>> 15)) >>> 0;
  }
  random(): number {
    return (this.random32() * 2_097_152 + (this.random32() >>> 11)) / 9_007_199_254_740_992;
  }

  now(): number {
    this.countClockRead();
    return this.wall;
  }
  uptime(): number {
    this.countClockRead();
    return this.steady - this.startedSteady;
  }
  /** The true time since the run began. */
  trueNow(): number {
    this.countClockRead();
    return this.steady - this.drift;
  }
  private countClockRead(): void {
    if (++this.clockReads <= FREE_CLOCK_READS) return;
    this.wall += 0.01;
    this.steady += 0.01;
  }
}
