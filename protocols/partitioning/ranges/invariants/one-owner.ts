/** No key is served by two owners, and none while it changes its owner. */
import { earlyWarning, Stateless } from '../../../../invariants/index.ts';
import type { Finding, Invariant, WorldView } from '../../../../sim/engine/index.ts';
import type { Held, RangeState } from '../state.ts';
import { describeRange, stateOf } from './nodes.ts';

export const oneOwner: Invariant = {
  id: 'partitioning/one-owner',
  title: 'a key has exactly one owner per epoch, and no two nodes serve it at the same time',
  source: 'Bigtable (OSDI 2006), §5; MIT 6.5840, lab 5',
  create: () =>
    new Stateless({
      hasSubject: (world, node) => servedBy(world, node).length > 0,
      check: secondOwner,
    }),
};

export const frozenWhileChanged: Invariant = earlyWarning(
  {
    id: 'partitioning/frozen-while-changed',
    title: 'a range is not served while it is moved, or merged into its neighbour',
    source: 'MIT 6.5840, lab 5; CockroachDB, tech note on range merges',
  },
  unfrozenProblem,
  ({ held }: RangeState) => held.some(({ change }) => change !== null && change.kind !== 'split'),
);

function unfrozenProblem({ held }: RangeState): string | null {
  for (const range of held) {
    const { change, end } = range;
    if (change === null || change.kind === 'split') continue;
    const given = change.kind === 'move' ? range : held.find(({ start }) => start === end);
    if (given?.phase === 'serving')
      return `serves ${describeRange(given)} during its ${change.kind}`;
  }
  return null;
}

function servedBy(world: WorldView, node: number): Held[] {
  return (stateOf(world, node)?.held ?? []).filter(({ phase }) => phase === 'serving');
}

function overlap(a: Held, b: Held): boolean {
  return (b.end === null || a.start < b.end) && (a.end === null || b.start < a.end);
}

/** O(ranges of this node × ranges). */
function secondOwner(world: WorldView, node: number): Finding | null {
  const own = servedBy(world, node);
  if (own.length === 0) return null;
  for (const other of world.nodes) {
    if (other.index === node) continue;
    for (const theirs of stateOf(world, other.index)?.held ?? []) {
      if (theirs.phase !== 'serving') continue;
      const mine = own.find((one) => overlap(one, theirs));
      if (mine === undefined) continue;
      const name = world.nodeIds[node] ?? '';
      const first = `${other.id} serves ${describeRange(theirs)}`;
      const second = `${name} serves ${describeRange(mine)}`;
      return {
        message: `${first}, and ${second}`,
        facts: [
          { text: first, node: other.id },
          { text: second, node: name, event: world.eventIndex },
        ],
        witness: 'owners',
      };
    }
  }
  return null;
}
