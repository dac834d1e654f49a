/** What one event changed, path by path. */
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
