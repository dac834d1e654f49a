/** The first Ctrl-C stops the work and saves its results. The second one kills the process. */
import type { Io } from './io.ts';

export class Interruption {
  readonly signal: AbortSignal;
  /** Stops listening for signals. */
  readonly ignore: () => void;

  /** `kept` tells the user what happens to the work done so far. */
  constructor(io: Io, kept: string) {
    const controller = new AbortController();
    this.signal = controller.signal;
    this.ignore = io.onInterrupt(() => {
      controller.abort();
      io.note(`interrupted: ${kept}; press Ctrl-C again to exit now\n`);
    });
  }

  /** Calls the listener on interruption, or immediately if that has already happened. */
  passOn(listener: () => void): void {
    if (this.isOn) listener();
    else this.signal.addEventListener('abort', listener);
  }

  get isOn(): boolean {
    return this.signal.aborted;
  }
}
