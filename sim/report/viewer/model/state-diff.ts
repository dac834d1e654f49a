/** What one event changed, path by path, and the tree of a node's state with the changes marked. */
import { exactText, isMapping } from '../../../engine/index.ts';
import { differences, pathText, type ClusterState } from '../../../trace/index.ts';
import { ownState } from './own-terms.ts';
import type { States } from './states.ts';
import type { Store } from './store.ts';

export interface FieldChange {
  readonly node: string;
  /** Starts with `state`, `status` or `incarnation`. */
  readonly path: readonly (string | number)[];
  readonly text: string;
  readonly kind: 'added' | 'removed' | 'replaced';
  readonly before: unknown;
  readonly after: unknown;
}

/** All that an event changed at all nodes, in the order of the nodes. */
export function changesOf(store: Store, states: States, index: number): FieldChange[] {
  if (index < store.first) return [];
  return between(store.header.nodes, states.at(index - 1), states.at(index));
}

/** The differences between two cluster states: before and after a step, or in two runs. */
export function between(
  names: readonly string[],
  before: ClusterState,
  after: ClusterState,
): FieldChange[] {
  return names.flatMap((name, i) => {
    const node = after[i];
    if (node === before[i]) return [];
    const old = { ...before[i], state: ownState(before[i]?.state) };
    const now = { ...node, state: ownState(node?.state) };
    return differences(old, now).map(({ path, left, right }): FieldChange => {
      const kind = left === undefined ? 'added' : right === undefined ? 'removed' : 'replaced';
      const shown = path[0] === 'state' && path.length > 1 ? path.slice(1) : path;
      return { node: name, path, text: pathText(shown), kind, before: left, after: right };
    });
  });
}

export interface TreeLine {
  readonly path: readonly (string | number)[];
  readonly depth: number;
  readonly name: string;
  /** '' for a container that is unfolded below. */
  readonly value: string;
  readonly isChanged: boolean;
}

/** Values no longer than this are written on one line. */
const WIDTH = 48;

/** A state as tree lines. The paths in `changed`, and their ancestors, are marked. */
export function treeOf(value: unknown, changed: ReadonlySet<string>): TreeLine[] {
  const lines: TreeLine[] = [];
  walk(ownState(value), ['state'], 0);
  return lines;

  function walk(at: unknown, path: readonly (string | number)[], depth: number): void {
    const entries = Array.isArray(at)
      ? at.map((item, i): [number, unknown] => [i, item])
      : isMapping(at)
        ? Object.entries(at)
        : [];
    for (const [key, item] of entries) {
      const own = [...path, key];
      const text = pathText(own);
      const isChanged = [...changed].some(
        (one) => one === text || one.startsWith(`${text}.`) || one.startsWith(`${text}[`),
      );
      const json = exactText(item) ?? 'undefined';
      const isLeaf = typeof item !== 'object' || item === null || json.length <= WIDTH;
      const value = isLeaf ? json : '';
      lines.push({ path: own, depth, name: String(key), value, isChanged });
      if (!isLeaf) walk(item, own, depth + 1);
    }
  }
}
