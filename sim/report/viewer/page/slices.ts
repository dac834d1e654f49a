/** Does long work in slices of time, between which the page handles keys and draws. */
import type { Work } from '../model/query/work.ts';

const SLICE_MS = 24;

/** The first slice is done at once. Returns a function that drops the rest. */
export function inSlices<Result>(work: Work<Result>, done: (result: Result) => void): () => void {
  let timer = 0;
  const slice = (): void => {
    const end = performance.now() + SLICE_MS;
    let step = work.next();
    while (step.done !== true && performance.now() < end) step = work.next();
    if (step.done === true) done(step.value);
    else timer = setTimeout(slice, 0);
  };
  slice();
  return () => clearTimeout(timer);
}
