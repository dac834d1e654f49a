/**
 * Reads a replica after its inputs, so that its adapter needs no listener for changes. A read may
 * set a timer or ask a server, which is an input again. So reads that find nothing become rarer.
 */
import { running } from '../../runtime.ts';

/** The gaps between the reads after timers, while the result stays the same. */
const GAPS_MS = [0, 0, 10, 100, 500, 2000];
/** The gap after a read that has taken time. */
const SLOW_GAP_MS = 250;

export class ReadPacer {
  private readonly read: () => Promise<{ readonly hasChanged: boolean }>;
  private isReading = false;
  private isTimerSet = false;
  private unchanged = 0;
  private lastMs = 0;

  constructor(read: ReadPacer['read']) {
    this.read = read;
  }

  afterInput(isTimer: boolean): void {
    const it = running();
    if (!isTimer) this.unchanged = 0;
    if (this.isReading) return;
    const gapMs = GAPS_MS[Math.min(this.unchanged, GAPS_MS.length - 1)] as number;
    const waitMs = Math.floor(this.lastMs + gapMs - it.steady);
    if (waitMs <= 0) void this.readNow();
    else if (!this.isTimerSet) {
      this.isTimerSet = true;
      it.timers.set(() => (this.isTimerSet = false), waitMs);
    }
  }

  private async readNow(): Promise<void> {
    const it = running();
    this.isReading = true;
    this.lastMs = it.steady;
    const { hasChanged } = await this.read();
    this.unchanged = hasChanged ? 0 : this.unchanged + 1;
    if (it.steady === this.lastMs) this.isReading = false;
    else it.timers.set(() => (this.isReading = false), SLOW_GAP_MS);
  }
}
