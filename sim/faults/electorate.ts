/** Which sets of nodes form a quorum. */
import type { World } from '../engine/index.ts';
import { observe } from './nodes.ts';

interface Electorate {
  /** Indices of nodes. */
  readonly voters: readonly number[];
  readonly quorum: number;
}

/**
 * Returns a test for whether a set of node indices has a quorum in every voter group that any node
 * knows, because the current configuration is not known here. By default all nodes form one group
 * and a quorum is a majority. If only some nodes may lead, the set must include one.
 * With `asked`, only the groups count that those nodes know.
 */
export function decidersOf(
  world: World,
  asked: Iterable<number> = world.nodes.keys(),
): (nodes: readonly number[]) => boolean {
  const electorates = electoratesOf(world, asked);
  return (nodes) =>
    electorates.every(({ voters, quorum }) => {
      const inside = voters.filter((index) => nodes.includes(index));
      return inside.length >= quorum;
    });
}

export function isRecovering(world: World, node: number): boolean {
  return observe(world, node)?.recovering === true;
}

/** If nodes recover from their peers: those that do so now, and those that will after a restart. */
export function unfitToVote(world: World): number[] {
  const nodes = [...world.nodes.keys()];
  if (nodes.every((node) => observe(world, node)?.recovering === undefined)) return [];
  return nodes.filter((node) => observe(world, node)?.recovering !== false);
}

/**
 * Whether nodes recover from their peers, and no quorum would be left to recover from without this
 * one. Such a cluster may stop for good, and the rest of its run would test nothing.
 */
export function isNeededForRecovery(world: World, node: number): boolean {
  if (observe(world, node)?.recovering !== false) return false;
  const unfit = unfitToVote(world);
  const others = [...world.nodes.keys()].filter((one) => one !== node && !unfit.includes(one));
  return !decidersOf(world)(others);
}

/** Equal while the nodes know the same groups of voters. */
export function electoratesKey(world: World): string {
  const texts = electoratesOf(world, world.nodes.keys()).map((one) => JSON.stringify(one));
  return [...new Set(texts)].sort((a, b) => (a < b ? -1 : 1)).join();
}

function electoratesOf(world: World, asked: Iterable<number>): readonly Electorate[] {
  const found = new Map<readonly string[], number>();
  for (const index of asked) {
    const seen = observe(world, index);
    if (seen === null) continue;
    for (const group of seen.electorates ?? [world.nodeIds]) {
      // A class that waits to be added may know no members yet.
      if (group.length === 0 && world.protocol.isClass === true) continue;
      const quorum = seen.quorum ?? majorityOf(group.length);
      found.set(group, Math.max(quorum, found.get(group) ?? 0));
    }
    if (seen.eligible !== undefined && !found.has(seen.eligible)) found.set(seen.eligible, 1);
  }
  if (found.size === 0) found.set(world.nodeIds, majorityOf(world.nodeIds.length));
  return [...found].map(([group, quorum]) => {
    return { voters: group.map((id) => world.nodeIds.indexOf(id)), quorum };
  });
}

function majorityOf(count: number): number {
  return Math.floor(count / 2) + 1;
}
