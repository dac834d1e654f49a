/** Yields smaller versions of a list: empty, each half, and without each single item. */
export function* fewer<T>(list: readonly T[]): Generator<readonly T[]> {
  if (list.length === 0) return;
  yield [];
  const half = list.length >> 1;
  if (half > 0) {
    yield list.slice(0, half);
    yield list.slice(half);
  }
  if (list.length > 2) for (let i = list.length - 1; i >= 0; i--) yield list.toSpliced(i, 1);
}
