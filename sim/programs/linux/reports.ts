/** Reads the reports of steppers. One buffer serves all, because the driver waits for each. */
import { readSync } from 'node:fs';
import { HIGH } from './abi.ts';
import { LimitReached } from './errors.ts';

/** These must agree with native/stepper.c. The header's words follow the call and its arguments. */
export const MOST_BYTES = 32_768;
export const WORD = { now: 7, firstLength: 8, secondLength: 9, answeredAt: 10, answer: 11 };
const HEADER_SIZE = 96;
/** Words beyond ±2^52 keep their low half, which is all that an `int` argument has. */
const MOST_HIGH = 0x10_0000;

export const lost = (): LimitReached =>
  new LimitReached('has lost its process: the host may have run out of memory and killed it');

class Report {
  readonly bytes = Buffer.allocUnsafeSlow(2 * MOST_BYTES);
  /** Where the memory that came with it lies in `bytes`. */
  memoryAt = 0;
  private readonly cells = new Int32Array(this.bytes.buffer);
  private firstCell = 0;
  private end = 0;
  private filled = 0;

  word(index: number): number {
    const at = this.firstCell + 2 * index;
    const high = Math.max(-MOST_HIGH, Math.min(this.cells[at + 1] as number, MOST_HIGH));
    return ((this.cells[at] as number) >>> 0) + high * HIGH;
  }

  readFirst(pipe: number): void {
    this.end = this.filled = 0;
    this.readNext(pipe);
  }

  /** Another follows each report of a call that the stepper has answered. */
  readNext(pipe: number): void {
    this.firstCell = this.end >> 2;
    this.memoryAt = this.end + HEADER_SIZE;
    this.fill(pipe, this.memoryAt);
    const length = this.word(WORD.firstLength) + this.word(WORD.secondLength);
    this.end = this.memoryAt + ((length + 7) & ~7);
    this.fill(pipe, this.end);
  }

  private fill(pipe: number, end: number): void {
    while (this.filled < end) {
      const count = readSync(pipe, this.bytes, this.filled, 2 * MOST_BYTES - this.filled, null);
      if (count === 0) throw lost();
      this.filled += count;
    }
  }
}

export const report = new Report();
