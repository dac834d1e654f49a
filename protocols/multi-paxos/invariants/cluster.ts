/** Helpers that the Multi-Paxos invariants use to read states, disks and quorums. */
import { diskOf } from '../../../invariants/index.ts';
import type { NodeView, WorldView } from '../../../sim/engine/index.ts';
import { withSender } from '../../common/index.ts';
import type { Value } from '../messages.ts';
import type { MultiPaxosOptions } from '../options.ts';
import type { Slots } from '../slots.ts';
import type { MultiPaxosState } from '../state.ts';
import { plainKey } from '../../../invariants/history/index.ts';

/** How many slots below the highest compacted one are remembered for lagging nodes. */
const REMEMBERED = 8192;

/** Null while the node is down. */
export function stateOf(world: WorldView, node: number): MultiPaxosState | null {
  return (world.nodes[node] as NodeView).state as MultiPaxosState | null;
}

export function isUp(world: WorldView, node: number): boolean {
  return world.nodes[node]?.status === 'up';
}

/** The node's accepted proposals on disk, or null if there are none. */
export function storedBy(world: WorldView, node: number): Slots | null {
  const durable: Partial<MultiPaxosState> | null = diskOf(world.nodes[node]);
  return durable?.accepted ?? null;
}

export function optionsOf(world: WorldView): MultiPaxosOptions {
  return world.options as MultiPaxosOptions;
}

/** The size of a phase 2 quorum for this number of acceptors. */
export function acceptQuorumOf(world: WorldView, acceptors: number): number {
  const { acceptQuorum } = optionsOf(world);
  return acceptQuorum === null ? (acceptors >> 1) + 1 : Math.min(acceptors, acceptQuorum);
}

/** The size of a phase 1 quorum. With added acceptors, it grows to keep the overlap. */
export function prepareQuorumOf(world: WorldView, acceptors: number): number {
  const { prepareQuorum, acceptors: first } = optionsOf(world);
  const added = Math.max(0, acceptors - (first ?? world.nodeIds).length);
  if (prepareQuorum !== null) return Math.min(acceptors, prepareQuorum + added);
  const overlapping = added === 0 ? 0 : acceptors - acceptQuorumOf(world, acceptors) + 1;
  return Math.max((acceptors >> 1) + 1, overlapping);
}

/** Formats a ballot as `3.n2` (round and node); see protocols/multi-paxos/ballot.ts. */
export function ballotText(ballot: number): string {
  return ballot === 0 ? '0' : `${Math.floor(ballot / 10_000)}.n${ballot % 10_000}`;
}

/** The index of the node to which a ballot belongs. */
export function proposerOf(ballot: number): number {
  return (ballot % 10_000) - 1;
}

/** Usually the same object. After a bug or a load from a file, compare the contents. */
export function isSameValue(a: Value, b: Value): boolean {
  return a === b || plainKey(a) === plainKey(b);
}

/** `put key=x value=1 of c1/2`. Two requests of a client may have the same command. */
export function describeValue({ request, acceptors }: Value): string {
  if (request === null) return 'a no-op';
  if (acceptors !== undefined) return `the configuration ${acceptors.join(' ')}`;
  const { type, ...fields } = request.command;
  const words = Object.keys(fields).map((field) => ` ${field}=${JSON.stringify(fields[field])}`);
  return withSender(`${type}${words.join('')}`, request);
}

/** The highest slot that the invariants no longer need to remember. */
export function lowestBase(world: WorldView): number {
  let lowest = Infinity;
  let highest = 0;
  for (let node = 0; node < world.nodes.length; node++) {
    const state = stateOf(world, node);
    const base = state?.accepted.base ?? storedBy(world, node)?.base ?? 0;
    lowest = Math.min(lowest, base);
    highest = Math.max(highest, base);
  }
  return Math.min(highest, Math.max(lowest, highest - REMEMBERED));
}

/** Whether two nodes agree. A lie may alter only the origin, which has no effect on any state. */
export function isSameDecision(world: WorldView, one: Value, other: Value): boolean {
  if (isSameValue(one, other)) return true;
  const hasByzantine = world.correctNodes.length < world.nodes.length;
  return hasByzantine && isSameValue({ ...one, origin: other.origin }, other);
}
