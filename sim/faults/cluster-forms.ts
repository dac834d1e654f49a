/**
 * The forms that a drawn fault takes in a replicated system: partitions that clients can cross,
 * bridges and rings, and faults of several members at once. The choices come from a hash of the
 * fault, so they shift no other random value of the run.
 */
import { mix, mixString, valueOf } from '../engine/index.ts';
import type { TimedFault } from './kinds/row.ts';
import type { FaultDraft } from './model.ts';
import { shuffled } from './nodes.ts';
import { outsideMajority } from './shapes.ts';

/** The roles of the nodes of a scenario. */
export interface Topology {
  /** The machines of the test's clients and jobs, if they have several servers to choose from. */
  readonly clients: readonly string[];
  /** The groups of two or more nodes that run the same service. */
  readonly groups: readonly (readonly string[])[];
  /** Whether two nodes have exchanged a message so far. Absent before a run begins. */
  readonly haveTalked?: (one: string, other: string) => boolean;
}

/** The node at which a fault was drawn. */
export interface Victim {
  readonly node: string;
  /** The nodes that the fault model lets this kind hit. */
  readonly targets: readonly string[];
  readonly nodes: readonly string[];
}

type Draw = (bound: number) => number;
type Sides = readonly (readonly string[])[];

/** A shorter partition deposes no leader. It is aimed at one message, which may be a client's. */
const SHORTEST_SPLIT_US = 50_000;
const SMALLEST_QUORUM_SYSTEM = 3;
const SMALLEST_RING = 4;

/** Returns the entries that replace one entry of a draft. */
export function inClusterForm(
  entry: TimedFault,
  draft: FaultDraft,
  victim: Victim,
  topology: Topology,
): TimedFault[] {
  const stream = mixString(draft.who, `${victim.node} ${draft.atUs} ${draft.forUs}`);
  let count = 0;
  const draw: Draw = (bound) => valueOf(mix(stream, count++), bound);
  const { fault } = entry;
  const peers = clusterPeers(victim, topology, draw);
  if (fault.kind === 'partition' && draft.forUs >= SHORTEST_SPLIT_US) {
    const partitions = partitionsOf(fault.sides, victim, peers, topology, draw);
    return partitions.map((sides) => ({ ...entry, fault: { ...fault, sides } }));
  }
  if (fault.kind === 'one-way' && peers.length > 0 && draw(4) > 0) {
    const among = fault.from.includes(victim.node) ? { to: peers } : { from: peers };
    return [{ ...entry, fault: { ...fault, ...among } }];
  }
  const mayHitSeveral = fault.kind === 'crash' || fault.kind === 'kill' || fault.kind === 'pause';
  const isPlain = draft.kind === fault.kind && draft.holds !== true;
  if (mayHitSeveral && isPlain && peers.length + 1 >= SMALLEST_QUORUM_SYSTEM && draw(4) === 0) {
    const allowed = peers.filter((peer) => victim.targets.includes(peer));
    const hit = [victim.node, ...allowed.slice(0, 1 + draw(peers.length))];
    // With an entry for each, the shrinker can remove those that do not matter.
    return hit.map((node) => ({ ...entry, fault: { ...fault, nodes: [node] } }));
  }
  return [entry];
}

/** The victim's peers in its cluster, shuffled. Workers around a database are no cluster. */
function clusterPeers({ node, nodes }: Victim, topology: Topology, draw: Draw): string[] {
  const { groups, clients, haveTalked } = topology;
  const group = groups.find((members) => members.includes(node)) ?? [];
  const peers = group.filter((member) => member !== node);
  const isWholeSystem = group.length + clients.length === nodes.length;
  const isCluster =
    haveTalked === undefined
      ? isWholeSystem || (group.length >= SMALLEST_QUORUM_SYSTEM && draw(4) > 0)
      : peers.some((peer) => haveTalked(node, peer));
  return isCluster ? shuffled(peers.length, draw).map((i) => peers[i] as string) : [];
}

/** `drawn` has the victim's side first, and every other node on the second. */
function partitionsOf(
  drawn: Sides,
  { node, nodes, targets }: Victim,
  peers: readonly string[],
  { clients, haveTalked }: Topology,
  draw: Draw,
): Sides[] {
  const members = [node, ...peers];
  const isServer = (one: string) =>
    peers.length > 0 ? members.includes(one) : !clients.includes(one);
  const servers = drawn.map((side) => side.filter(isServer));
  const [near = [], far = []] = servers[1]?.length === 0 ? [[node], peers] : servers;
  const cutsServers = far.some((one) => peers.length > 0 || (haveTalked?.(node, one) ?? true));
  if (!cutsServers) return [drawn];
  if (draw(4) === 0) {
    if (peers.length === 0 || draw(2) === 0) return [drawn];
    // Each client stays with one side, as when the link between two sites fails.
    const nearClients = clients.filter(() => draw(2) === 0);
    const rest = nodes.filter((one) => !near.includes(one) && !nearClients.includes(one));
    const farTargets = rest.filter((one) => targets.includes(one));
    if (nearClients.length === 0 || farTargets.length === 0) return [drawn];
    // That takes two partitions, because a model permits one only if a side has only its targets.
    return [
      [near, rest],
      [farTargets, nearClients],
    ];
  }
  const mayCutAny = members.every((member) => targets.includes(member));
  if (members.length < SMALLEST_QUORUM_SYSTEM || !mayCutAny || draw(2) === 0) return [[near, far]];
  const inOrder = (side: readonly string[]) => nodes.filter((one) => side.includes(one));
  return quorumPartitions(members, draw).map((sides) => sides.map(inOrder));
}

/** A majority and a minority, two halves with a bridge, or a ring of majorities. */
function quorumPartitions(members: readonly string[], draw: Draw): Sides[] {
  const half = Math.floor(members.length / 2);
  const shape = draw(members.length < SMALLEST_RING ? 2 : 3);
  if (shape === 0) return [[members.slice(0, half), members.slice(half)]];
  // The member in the middle is on no side, and so keeps all its links.
  if (shape === 1) return [[members.slice(0, half), members.slice(half + 1)]];
  const isCut = outsideMajority(members.length);
  return members.flatMap((member, i) => {
    const distant = members.filter((_, j) => j > i && isCut(i, j));
    return distant.length === 0 ? [] : [[[member], distant]];
  });
}
