/** Resolves the node names and placeholders of a fault at the moment it happens. */
import type { NodeRuntime, Observation, World } from '../engine/index.ts';
import { countedNodes } from '../support/values/index.ts';
import type { NodeRef } from './fault.ts';

/** An integer in [0, bound), from the random stream for faults. */
export function drawFault(world: World, bound: number): number {
  return world.draws.draw(world.draws.streams.faults, world.now, bound);
}

/**
 * The actors that `refs` name, without duplicates, in order of first mention. `{any}` is a random
 * node that satisfies `fits`, if there is one.
 */
export function resolve(
  world: World,
  refs: readonly NodeRef[],
  fits: (node: NodeRuntime) => boolean = () => true,
): number[] {
  const found = new Set<number>();
  for (const ref of refs) for (const actor of resolveOne(world, ref, fits)) found.add(actor);
  return [...found];
}

/** As `resolve`, but nodes only, and only those that satisfy `fits`. */
export function resolveNodes(
  world: World,
  refs: readonly NodeRef[],
  fits: (node: NodeRuntime) => boolean = () => true,
): number[] {
  return resolve(world, refs, fits).filter((actor) => {
    const node = world.nodes[actor];
    return node !== undefined && fits(node);
  });
}

/** The names of actors. */
export function namesOf(world: World, actors: readonly number[]): string[] {
  const names = [...world.actorIndex.keys()];
  return actors.map((actor) => names[actor] as string);
}

/** A node's observation, or null if it is down. */
export function observe(world: World, node: number): Observation | null {
  const { status, state } = world.nodes[node] as NodeRuntime;
  return status === 'down' || state === null ? null : world.protocol.observe(state);
}

/** The node that believes it leads the highest epoch, or -1 if there is none. */
function leaderOf(world: World): number {
  let leader = -1;
  let epoch = -Infinity;
  for (let i = 0; i < world.nodes.length; i++) {
    const seen = observe(world, i);
    if (seen === null || !seen.leads || seen.epoch <= epoch) continue;
    leader = i;
    epoch = seen.epoch;
  }
  return leader;
}

/** A random permutation of 0, 1, … (Fisher-Yates). */
export function shuffled(count: number, draw: (bound: number) => number): number[] {
  const order: number[] = [];
  for (let i = 0; i < count; i++) order.push(i);
  for (let i = count - 1; i > 0; i--) {
    const j = draw(i + 1);
    const swap = order[i] as number;
    order[i] = order[j] as number;
    order[j] = swap;
  }
  return order;
}

/** The nodes of a region, by its name; none when there is no such region. */
export function nodesOfRegion(world: World, name: string): number[] {
  const { regions, regionNames } = world.network.config;
  const region = regionNames?.indexOf(name) ?? -1;
  return region < 0 ? [] : allNodes(world).filter((node) => regions?.[node] === region);
}

function resolveOne(
  world: World,
  ref: NodeRef,
  fits: (node: NodeRuntime) => boolean,
): readonly number[] {
  const region = /^\{region:(.+)\}$/s.exec(ref)?.[1];
  if (region !== undefined) return nodesOfRegion(world, region);
  const count = countedNodes(ref);
  if (count !== null) return withLeader(world, count);
  switch (ref) {
    case '{leader}': {
      const leader = leaderOf(world);
      return leader < 0 ? [] : [leader];
    }
    case '{followers}': {
      const leader = leaderOf(world);
      return allNodes(world).filter((i) => i !== leader && world.nodes[i]?.status === 'up');
    }
    case '{byzantine}':
    case '{liars}':
      return allNodes(world).filter((node) => world.isByzantine(node));
    case '{minority}':
      return minority(world);
    case '{majority}': {
      const others = minority(world);
      return allNodes(world).filter((node) => !others.includes(node));
    }
    case '{any}': {
      const nodes = world.nodes.filter(fits);
      return nodes.length === 0
        ? []
        : [(nodes[drawFault(world, nodes.length)] as NodeRuntime).index];
    }
    default: {
      const actor = world.actorIndex.get(ref);
      return actor === undefined ? [] : [actor];
    }
  }
}

/**
 * The leader and other nodes at even distances. A client tries the nodes in order, so it would
 * spend a whole outage on a row of crashed ones.
 */
function withLeader(world: World, count: number): number[] {
  const group = busiestGroup(world);
  const members = group !== null && group.members.length >= count ? group.members : allNodes(world);
  const first = Math.max(0, members.indexOf(group?.leader ?? leaderOf(world)));
  const { length } = members;
  const size = Math.min(count, length);
  const placeOf = (i: number): number => (first + Math.floor((i * length) / size)) % length;
  return Array.from({ length: size }, (_, i) => members[placeOf(i)] as number);
}

interface LedGroup {
  readonly leader: number;
  readonly members: readonly number[];
}

/** In a large cluster with partitioned keys, most nodes store no key that clients use. */
function busiestGroup(world: World): LedGroup | null {
  let busiest: LedGroup | null = null;
  let highest = -Infinity;
  for (const { index, state } of world.nodes) {
    const group = state === null ? null : world.protocol.ledGroup?.(state);
    if (!group || group.load <= highest) continue;
    highest = group.load;
    busiest = {
      leader: index,
      members: group.members.flatMap((id) => world.actorIndex.get(id) ?? []),
    };
  }
  return busiest;
}

function minority(world: World): number[] {
  const size = Math.floor((world.nodes.length - 1) / 2);
  const leader = leaderOf(world);
  const others = allNodes(world).filter((node) => node !== leader);
  return [...(leader < 0 ? [] : [leader]), ...others].slice(0, size);
}

function allNodes(world: World): number[] {
  return world.nodes.map(({ index }) => index);
}

/** A protocol with a log has leaders, even if none is elected now. Down nodes are ignored. */
export function isLeaderless({ nodes, protocol }: World): boolean {
  const seen = nodes.flatMap(({ state }) => (state === null ? [] : protocol.observe(state)));
  return seen.length > 0 && seen.every(({ leads, log }) => !leads && log === null);
}
