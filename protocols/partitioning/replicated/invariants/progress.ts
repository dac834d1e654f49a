/** The progress of ranges, with groups as owners. A majority of each group must suffice. */
import type { Invariant, NodeId, WorldView } from '../../../../sim/engine/index.ts';
import { progressOf, type RangeOwner } from '../../ranges/invariants/progress.ts';
import type { RangeState } from '../../ranges/state.ts';
import type { Replica, ReplicatedOptions } from '../state.ts';
import type { OWNER_KEY, Stored } from '../stored.ts';

export const progress: Invariant = progressOf({ isServed, ownersIn });

function isServed({ options, nodes }: WorldView): boolean {
  const { directory, groups } = options as ReplicatedOptions;
  // A paused node keeps the requests that it routes.
  if (nodes.some(({ status }) => status === 'paused')) return false;
  const hasMajority = (members: readonly NodeId[]): boolean =>
    2 * nodes.filter(({ id, status }) => status === 'up' && members.includes(id)).length >
    members.length;
  return hasMajority(directory) && groups.every(({ members }) => hasMajority(members));
}

/** Each group in the latest state that one of its running members has applied. */
function ownersIn({ options, nodes }: WorldView): RangeOwner[] {
  return (options as ReplicatedOptions).groups.map(({ name }) => {
    const replicas = nodes.flatMap(
      ({ state }) => ((state as RangeState | null)?.groups[name] as Replica | undefined) ?? [],
    );
    const [latest] = replicas.toSorted((a, b) => b.lastApplied - a.lastApplied);
    const stored = latest?.machine.read('owner' satisfies typeof OWNER_KEY) as Stored | null;
    return { name, held: stored?.held ?? [] };
  });
}
