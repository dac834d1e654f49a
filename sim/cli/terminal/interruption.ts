/** Ctrl-C: the first one ends the work and keeps what there is, the second one ends the process. */
import type { Io } from './io.ts';

export class Interruption {
  readonly signal: AbortSignal;
  /** Ends the listening. */
  readonly ignore: () => void;

  /** `kept`: what becomes of the work, as a sentence. */
  constructor(io: Io, kept: string) {
    const controller = new AbortController();
    this.signal = controller.signal;
    this.ignore = io.onInterrupt(() => {
      controller.abort();
      io.note(`interrupted: ${kept}; once more to stop at once\n`);
    });
  }

  /** Calls the listener at the interruption, or at once if that is past. */
  passOn(listener: () => void): void {
    if (this.isOn) listener();
    else this.signal.addEventListener('abort', listener);
  }

  get isOn(): boolean {
    return this.signal.aborted;
  }
}
