/** Work on all events of a trace, which pauses often so that the page stays responsive. */
import type { Store } from '../store.ts';

/** It yields wherever it may be paused or dropped. */
export type Work<Result> = Generator<void, Result, void>;

/** For each event, at its index, 1 if it matches. */
export type Matches = Uint8Array;

const BETWEEN_PAUSES = 100;

export function* forEachEvent({ first, count }: Store, visit: (index: number) => void): Work<void> {
  for (let index = first; index < count; index++) {
    visit(index);
    if (index % BETWEEN_PAUSES === 0) yield;
  }
}

/** `test` is called in the order of the run. */
export function* matching(store: Store, test: (index: number) => boolean): Work<Matches> {
  const matches = new Uint8Array(store.count);
  yield* forEachEvent(store, (index) => (matches[index] = Number(test(index))));
  return matches;
}
