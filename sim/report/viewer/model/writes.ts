/** Finds the previous or next event that wrote a field of a node's state. */
import { EventKind } from '../../../engine/index.ts';
import { Flag } from './columns.ts';
import type { Store } from './store.ts';

type Path = readonly (string | number)[];

/**
 * The nearest event before (`-1`) or after (`1`) `index` that wrote a field of this node, or null.
 * `path` starts at the node: `['state', 'log']`.
 */
export function writeOf(
  store: Store,
  index: number,
  direction: -1 | 1,
  node: number,
  path: Path,
): number | null {
  const { columns, first, scanned } = store;
  for (let i = index + direction; i >= first && i < scanned; i += direction) {
    if (((columns.flags[i] as number) & Flag.changes) === 0) continue;
    // Only a fault can change a node other than its actor.
    if (columns.actor[i] !== node && columns.kind[i] !== EventKind.fault) continue;
    if (touches(store, i, node, path)) return i;
  }
  return null;
}

/** Whether an event changed the field, one of its descendants or one of its ancestors. */
function touches(store: Store, index: number, node: number, path: Path): boolean {
  return (store.event(index).changes ?? []).some(
    (change) => change.node === node && change.patches.some((patch) => isAlong(patch.path, path)),
  );
}

function isAlong(one: Path, other: Path): boolean {
  const length = Math.min(one.length, other.length);
  for (let i = 0; i < length; i++) if (String(one[i]) !== String(other[i])) return false;
  return true;
}
