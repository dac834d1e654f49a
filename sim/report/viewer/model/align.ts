/** Aligns two runs: matches each event of one with the same event of the other. */
import type { Store } from './store.ts';

export interface Alignment {
  /** The first index at which they differ; the shorter length when one continues the other. */
  readonly divergence: number;
  /** For each event of the left run, the index of its match in the right run, or -1. */
  readonly toRight: Int32Array;
  readonly toLeft: Int32Array;
}

/** Events match if stem and content are equal. The n-th occurrence matches the n-th. */
export function align(left: Store, right: Store): Alignment {
  const toRight = new Int32Array(left.count).fill(-1);
  const toLeft = new Int32Array(right.count).fill(-1);
  const common = Math.min(left.count, right.count);
  let divergence = Math.min(Math.max(left.first, right.first), common);
  while (divergence < common && isSame(left, right, divergence)) {
    toRight[divergence] = divergence;
    toLeft[divergence] = divergence;
    divergence++;
  }
  const waiting = new Map<string, number[]>();
  for (let i = right.count - 1; i >= divergence; i--) {
    const name = eventKey(right, i);
    const list = waiting.get(name);
    if (list === undefined) waiting.set(name, [i]);
    else list.push(i);
  }
  for (let i = divergence; i < left.count; i++) {
    const match = waiting.get(eventKey(left, i))?.pop();
    if (match === undefined) continue;
    toRight[i] = match;
    toLeft[match] = i;
  }
  return { divergence, toRight, toLeft };
}

/**
 * The other run's cursor position: the match of this event, or of the last one that has a match.
 */
export function follow(map: Int32Array, index: number): number {
  for (let i = Math.min(index, map.length - 1); i >= 0; i--) {
    const match = map[i] as number;
    if (match >= 0) return match;
  }
  return -1;
}

function isSame(left: Store, right: Store, index: number): boolean {
  return (
    left.columns.at[index] === right.columns.at[index] &&
    eventKey(left, index) === eventKey(right, index)
  );
}

function eventKey(store: Store, index: number): string {
  return `${store.stems.texts[store.columns.stem[index] as number]}#${store.event(index).content}`;
}
