/** Performs long synchronous work so that the process still gets its signals. */
import { nextTurn, realMs } from './real-time.ts';

/** Node delivers signals only between ticks of the event loop. */
const TURN_MS = 100;

/**
 * Calls `next` until the work is done. `between` may return a promise to wait for. `onTurn` is
 * called whenever the event loop has had its turn.
 */
export async function drive<Value, Result>(
  work: { next(): IteratorResult<Value, Result> },
  between?: (value: Value) => Promise<void> | null | undefined,
  onTurn?: () => void,
): Promise<Result> {
  for (let since = realMs(); ;) {
    const step = work.next();
    if (step.done === true) return step.value;
    const pending = between?.(step.value);
    if (pending) await pending;
    if (realMs() - since < TURN_MS) continue;
    await nextTurn();
    onTurn?.();
    since = realMs();
  }
}
