/** Where two plain values differ, path by path. */
import { isObject } from '../engine/index.ts';
import { pathText, valueText } from './text/format.ts';

export interface Difference {
  readonly path: readonly (string | number)[];
  /** Undefined if the path is absent. */
  readonly left: unknown;
  readonly right: unknown;
}

/** The outermost paths at which the values differ, those of the left value first. */
export function differences(left: unknown, right: unknown): Difference[] {
  const found: Difference[] = [];
  compare(left, right, [], found);
  return found;
}

/** One line for each of the first differences: `log[3].term: 2 (trace) or 3 (run)`. */
export function describeDifferences(
  list: readonly Difference[],
  leftName: string,
  rightName: string,
  limit = 5,
): string[] {
  const lines = list.slice(0, limit).map(({ path, left, right }) => {
    const place = path.length === 0 ? '' : `${pathText(path)}: `;
    return `${place}${valueText(left)} (${leftName}) or ${valueText(right)} (${rightName})`;
  });
  return list.length > limit ? [...lines, `${list.length - limit} more`] : lines;
}

function compare(
  left: unknown,
  right: unknown,
  path: readonly (string | number)[],
  found: Difference[],
): void {
  if (left === right) return;
  if (!isObject(left) || !isObject(right) || Array.isArray(left) !== Array.isArray(right)) {
    found.push({ path, left, right });
    return;
  }
  const isList = Array.isArray(left);
  for (const field of new Set([...Object.keys(left), ...Object.keys(right)])) {
    const a = Object.hasOwn(left, field) ? left[field] : undefined;
    const b = Object.hasOwn(right, field) ? right[field] : undefined;
    compare(a, b, [...path, isList ? Number(field) : field], found);
  }
}
