/** Puts off the first save of a short run, because its shrink usually replaces it in seconds. */
import { nodeKindOf } from '../../scenario/index.ts';
import type { Failure } from '../../play/index.ts';

// A test runner's fake timers do not replace these.
const { clearTimeout, setTimeout } = process.getBuiltinModule('node:timers');

const SHORT_RUN = 2000;

/** Real time decides only whether a provisional file exists, and changes no result. */
export const LONG_SHRINK_MS = 5000;

export function isShortRun({ subject, steps }: Failure): boolean {
  return nodeKindOf(subject).runsPrograms !== true && steps.length <= SHORT_RUN;
}

export class LateSave {
  private readonly save: () => Promise<void>;
  private readonly signal: AbortSignal | undefined;
  private readonly timer: NodeJS.Timeout;
  private saving: Promise<void> | undefined;

  /** Calls `save` once, at a signal or after a long shrink. */
  constructor(save: () => Promise<void>, signal: AbortSignal | undefined) {
    this.save = save;
    this.signal = signal;
    this.timer = setTimeout(this.start, LONG_SHRINK_MS).unref();
    signal?.addEventListener('abort', this.start);
  }

  readonly start = (): void => {
    this.saving ??= this.save();
    // `end` throws the error.
    this.saving.catch(() => {});
  };

  /** Call it before the finished failure is saved. */
  async end(): Promise<void> {
    clearTimeout(this.timer);
    this.signal?.removeEventListener('abort', this.start);
    await this.saving;
  }
}
