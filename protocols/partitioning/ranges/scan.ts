/** A scan joins the answers of several ranges, which may split and merge meanwhile. */
import type { Command, Plain } from '../../../sim/engine/index.ts';
import { contains, endOf, type Route, type Routes } from './routes.ts';
import type { Part } from './state.ts';

type Entry = readonly [key: string, value: Plain];

/** The first key of a scan, and its exclusive end key or null. */
function boundsOf({ from, to }: Command): readonly [string, string | null] {
  return [typeof from === 'string' ? from : '', typeof to === 'string' ? to : null];
}

/** The entries of a range that a scan covers, as `[key, value]` in key order. */
export function scanned(values: readonly Entry[], command: Command): Plain {
  const [first, last] = boundsOf(command);
  return values.filter(([key]) => contains(first, last, key)).map(([key, value]) => [key, value]);
}

/** The ranges with keys that the scan covers and no answer does. */
export function unscanned(routes: Routes, command: Command, parts: readonly Part[]): Route[] {
  const [first, last] = boundsOf(command);
  return routes.filter(({ start }) => {
    const end = endOf(routes, start);
    const isReached = (last === null || start < last) && (end === null || end > first);
    if (!isReached) return false;
    if (parts.some((part) => part.end === undefined && part.start === start)) return false;
    const isLast = end === null || (last !== null && last < end);
    return !covers(parts, start > first ? start : first, isLast ? last : end);
  });
}

function covers(parts: readonly Part[], first: string, last: string | null): boolean {
  let next = first;
  for (const { start, end } of inOrder(parts)) {
    if (end === undefined || !contains(start, end, next)) continue;
    if (end === null || (last !== null && end >= last)) return true;
    next = end;
  }
  return false;
}

/** The result of a scan. A key that two answers cover is taken from the first. */
export function joinParts(parts: readonly Part[]): Plain {
  let next: string | null = '';
  return inOrder(parts).flatMap(({ end = '', value }) => {
    const first = next;
    if (first === null) return [];
    if (end === null || end > first) next = end;
    return (value as readonly Entry[]).filter(([key]) => key >= first);
  });
}

function inOrder(parts: readonly Part[]): Part[] {
  return parts.toSorted((a, b) => (a.start < b.start ? -1 : a.start > b.start ? 1 : 0));
}
