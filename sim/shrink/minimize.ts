/** Makes a failure as short as possible. Every entry point shrinks through this file. */
import type { Jobs } from '../support/threads/index.ts';
import type { Failure } from '../play/index.ts';
import { drive, realMs } from '../support/io/index.ts';
import { settlerOf } from '../load/run/index.ts';
import { shrinkUnitsPerUnit } from './allowance.ts';
import { shrinkNodes } from './timed/nodes.ts';
import { asShrunk, NO_TRIES, withSteps } from './timed/timeline.ts';
import { drain } from '../engine/index.ts';
import type { ShrinkProgress } from '../report/index.ts';
import { isOver, minimizing, type ShrunkFailure, type StageOptions } from './stages.ts';
import { Helpers } from './threads.ts';

export interface MinimizeOptions extends Pick<
  StageOptions,
  'budget' | 'allowance' | 'isOutOfTime' | 'signal'
> {
  /** Default: this thread only. */
  readonly jobs?: Jobs | undefined;
  /** Called now and then during a long shrink by steps. */
  readonly onShrink?: ((progress: ShrinkProgress) => void) | undefined;
  /**
   * Called at most once, with the work so far, if a costly shrink cannot remove many of its faults.
   * The shrink then ends with this result, or goes on if that is null.
   */
  readonly replaceTangled?: (work: number) => Promise<ShrunkFailure | null>;
}

/** A shorter shrink shows no progress. */
const SILENT_MS = 1000;

export async function minimize(found: Failure, options: MinimizeOptions): Promise<ShrunkFailure> {
  const before = found.steps.length;
  const failure = await shrinkNodes(found, () => isOver(options));
  if (failure.timeline !== undefined && options.signal?.aborted === true)
    return { failure, shrunk: { ...asShrunk(failure, NO_TRIES), before } };
  const helpers = new Helpers(failure, before, options);
  const settle = settlerOf(failure.subject);
  const shownFrom = realMs() + SILENT_MS;
  let progress: ShrinkProgress | undefined;
  let tangledAfter: number | undefined;
  let replacement: ShrunkFailure | null | undefined;
  const work = minimizing(failure, before, {
    ...options,
    verdicts: helpers.verdicts,
    onProgress: (latest) => void (progress = latest),
    onTangled: (spent) => void (tangledAfter = spent),
  });

  async function replace(spent: number): Promise<void> {
    await settle();
    replacement = (await options.replaceTangled?.(spent / shrinkUnitsPerUnit(failure))) ?? null;
  }
  function onPause(): void {
    helpers.startIfDue();
    if (progress !== undefined && realMs() > shownFrom) options.onShrink?.(progress);
  }
  const next = () => (replacement ? work.return(replacement) : work.next());
  // After each `await`, the simulated Node.js must scan all shared objects for changes by the test.
  const between = () =>
    tangledAfter !== undefined && replacement === undefined ? replace(tangledAfter) : settle();
  helpers.startIfDue();
  return drive({ next }, between, onPause).finally(() => helpers.close());
}

/** The result for a timeline that was shrunk before it was kept in a regression file. */
export function asKept(kept: Failure): ShrunkFailure {
  const { failure, shrunk } = withSteps(kept, NO_TRIES);
  return { failure, shrunk: { ...shrunk, isKept: true } };
}

/** Like `minimize`, but synchronous and in this thread, as fast-check requires. */
export function minimizeNow(failure: Failure, options: MinimizeOptions = {}): ShrunkFailure {
  return drain(minimizing(failure, failure.steps.length, options));
}
