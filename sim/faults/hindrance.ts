/** Finds the fault in force that keeps a quorum from working. Only owed.ts draws conclusions. */
import { isEventual, type FaultAction, type NodeRuntime, type World } from '../engine/index.ts';
import { isLying } from './effects/byzantine.ts';
import { refusesAllRequests } from './effects/error-replies.ts';
import { LinkRule } from './effects/links.ts';
import { activePartitions, type PartitionRule } from './effects/partitions.ts';
import { StallRule } from './effects/stall.ts';
import { decidersOf, isRecovering } from './electorate.ts';
import { groups } from './reach.ts';

/** A search makes one clock this fast, and an election must still succeed. */
export const FAST_CLOCK_PPM = 500_000;
/** Deadlines allow for a clock that is this slow, as random faults make one. */
const SLOW_CLOCK_PPM = -200_000;

export interface Excuse {
  /**
   * - `cut-off`: a quorum runs, but its links or disks do not work.
   * - `disturbed`: a fault may slow or disrupt the quorum.
   * - `nodes-down`: no quorum runs.
   * - `slow-network`: `network_assumptions` leave no deadline that a right protocol would meet.
   */
  readonly kind: 'cut-off' | 'disturbed' | 'nodes-down' | 'slow-network';
  readonly fault: FaultAction | null;
}

/** The faults that the deadline of a check allows for. */
export interface Tolerance {
  /** Messages and writes may take this much longer, in microseconds. */
  readonly harmlessUs: number;
  /** The disks outside one quorum do not matter, and neither do the links of clients. */
  readonly needsOnlyQuorum: boolean;
  /** Nor do the partitions beside a quorum whose own links are sound. */
  readonly ignoresLastingCuts: boolean;
}

type LinkFault = Pick<LinkRule, 'touches'> & { readonly fault: FaultAction | null };

/** The running nodes are a quorum, but no group of them has two-way links and disks that write. */
export function cutIn(world: World): Excuse | null {
  const cuts: LinkFault[] = [
    ...activePartitions(world).flatMap((one) => (one.flaps ? [] : asLinkFault(one))),
    ...linkRulesIn(world).filter(({ losesAll }) => losesAll),
  ];
  const running = world.nodes.filter(({ status }) => status === 'up');
  const refusing = running.find(({ disk }) => disk.refusal !== null);
  if (cuts.length === 0 && refusing === undefined) return null;
  const isLinked = (a: number, b: number): boolean =>
    !cuts.some((cut) => cut.touches(a, b) || cut.touches(b, a));
  const writing = running.filter(({ disk }) => disk.refusal === null).map(({ index }) => index);
  const decides = quorumTestOf(world);
  const hasQuorum = decides(running.map(({ index }) => index));
  if (!hasQuorum || groups(writing, isLinked).some(decides)) return null;
  const fault = refusing === undefined ? (cuts.at(-1)?.fault ?? null) : diskFaultOf(refusing);
  return { kind: 'cut-off', fault };
}

export function lacksQuorum(world: World): boolean {
  return !quorumTestOf(world)(runningIn(world));
}

/**
 * Null if some quorum is free of faults: its nodes have healthy clocks and disks, its internal
 * links have no faults, and it has no link in either direction to a running node outside it. An
 * isolated minority therefore disturbs nothing. A leader that reaches only half of the nodes does,
 * because it can disrupt elections forever. So does a Byzantine node, unless the protocol promises
 * progress despite it. If no quorum runs, all running nodes take its place.
 */
export function disturbanceIn(world: World, tolerance: Tolerance | null): Excuse | null {
  if (isLying(world) && !toleratesLies(world)) return disturbedBy(latestFault(world, 'byzantine'));
  if (refusesAllRequests(world)) return disturbedBy(latestFault(world, 'error-reply'));
  const slowLinks = linkRulesIn(world).filter(
    (rule) => tolerance === null || rule.delaysMoreThan(tolerance.harmlessUs),
  );
  const [anyLink] = tolerance?.needsOnlyQuorum === false ? slowLinks : [];
  if (anyLink !== undefined) return disturbedBy(anyLink.fault);
  const stalls = world.network.inForce
    .filter((rule) => rule instanceof StallRule)
    .map(({ touches }) => ({ touches, fault: latestFault(world, 'stall') }));
  const ignoresCuts = tolerance?.ignoresLastingCuts === true && hasSoundQuorum(world);
  const partitions = ignoresCuts ? [] : activePartitions(world);
  const links = [...partitions.map(asLinkFault), ...stalls, ...slowLinks];
  const troubles = workingGroups(world).map(
    (group) => linkTroubleOf(group, links) ?? nodeTroubleOf(world, group, tolerance),
  );
  return troubles.includes(null) ? null : (troubles[0] ?? null);
}

/** The latest performed fault of one of these kinds. */
export function latestFault({ struck }: World, ...kinds: string[]): FaultAction | null {
  for (let link = struck; link !== null; link = link.before) {
    if (kinds.includes(link.done.kind) && !('skipped' in link.done)) return link.done;
  }
  return null;
}

/** The engine performs each act of a Byzantine node as a fault of its own. */
export function isToleratedLie(world: World, { kind }: FaultAction): boolean {
  return (
    (kind === 'lie' || kind === 'amnesia' || kind === 'twin') &&
    isLying(world) &&
    toleratesLies(world)
  );
}

/** Whether correct nodes must make progress while fewer than a third of the nodes misbehave. */
function toleratesLies({ config, nodes, correctNodes }: World): boolean {
  const isPromised = config.invariants.some(
    (one) => isEventual(one) && (one.correctOnly === true || one.holdsDespiteLies === true),
  );
  return isPromised && 3 * (nodes.length - correctNodes.length) < nodes.length;
}

function linkRulesIn({ network }: World): LinkRule[] {
  return network.inForce.filter((rule) => rule instanceof LinkRule);
}

function asLinkFault({ fault, severs }: PartitionRule): LinkFault {
  return { fault, touches: severs };
}

/** Whether the running nodes of some quorum all reach each other, in both directions. */
function hasSoundQuorum(world: World): boolean {
  const partitions = activePartitions(world);
  const decides = quorumTestOf(world);
  const isCut = (a: number, b: number): boolean =>
    a !== b && partitions.some(({ severs }) => severs(a, b));
  const hasOneAmong = (nodes: readonly number[]): boolean => {
    if (!decides(nodes)) return false;
    // One end of any cut link has to go.
    const [ends] = nodes.flatMap((a) => nodes.filter((b) => isCut(a, b)).map((b) => [a, b]));
    return ends?.some((end) => hasOneAmong(nodes.filter((node) => node !== end))) ?? true;
  };
  return hasOneAmong(runningIn(world));
}

/** The groups of running nodes that no partition divides, and from which progress could come. */
function workingGroups(world: World): number[][] {
  const running = runningIn(world);
  const partitions = activePartitions(world).filter(({ flaps }) => !flaps);
  if (partitions.length === 0) return [running];
  const isShut = (a: number, b: number): boolean => partitions.some((one) => one.severs(a, b));
  const connected = groups(running, (a, b) => !isShut(a, b) || !isShut(b, a));
  const quorums = connected.filter(quorumTestOf(world));
  return quorums.length > 0 ? quorums : [running];
}

function linkTroubleOf(group: readonly number[], links: readonly LinkFault[]): Excuse | null {
  const link = links.findLast(({ touches }) =>
    group.some((a) => group.some((b) => a !== b && touches(a, b))),
  );
  return link === undefined ? null : disturbedBy(link.fault);
}

/** Faked syncs, torn writes and corruption slow nothing down. They matter only after a crash. */
function nodeTroubleOf(world: World, group: number[], tolerance: Tolerance | null): Excuse | null {
  const nodes = group.map((index) => world.nodes[index] as NodeRuntime);
  const hasBadDisk = ({ disk }: NodeRuntime): boolean =>
    disk.refusal !== null || disk.faults.slowUs > (tolerance?.harmlessUs ?? 0);
  const slow = nodes.find(hasBadDisk);
  if (slow !== undefined) {
    const others = nodes.filter((node) => !hasBadDisk(node)).map(({ index }) => index);
    const isSpare = tolerance?.needsOnlyQuorum === true && quorumTestOf(world)(others);
    if (!isSpare) return disturbedBy(diskFaultOf(slow));
  }
  const drifting = nodes.find(
    ({ clock: { driftPpm } }) =>
      driftPpm !== 0 && (tolerance === null || !isAllowedDrift(world, driftPpm)),
  );
  if (drifting === undefined) return null;
  return disturbedBy({ kind: 'clock-drift', nodes: [drifting.id], ppm: drifting.clock.driftPpm });
}

function isAllowedDrift({ protocol, options }: World, ppm: number): boolean {
  if (ppm >= SLOW_CLOCK_PPM && ppm <= FAST_CLOCK_PPM) return true;
  return Math.abs(ppm) <= (protocol.driftBoundPpm?.(options) ?? 0);
}

function diskFaultOf({ id, disk }: NodeRuntime): FaultAction {
  return { kind: 'disk', nodes: [id], problem: disk.refusal ?? 'slow', byUs: disk.faults.slowUs };
}

function disturbedBy(fault: FaultAction | null): Excuse {
  return { kind: 'disturbed', fault };
}

/** The nodes that are up, without those that are lying. */
function runningIn(world: World): number[] {
  const counted = isLying(world) ? world.correctNodes : world.nodes;
  return counted.filter(({ status }) => status === 'up').map(({ index }) => index);
}

/**
 * A recovering node is a member of no quorum. A destroyed program is one of every quorum while half
 * of its peers are left.
 */
function quorumTestOf(world: World): (nodes: readonly number[]) => boolean {
  const { peersOf } = world.config;
  const decides = decidersOf(world);
  const isQuorum = (nodes: readonly number[]): boolean =>
    decides(nodes.filter((node) => !isRecovering(world, node)));
  if (peersOf === undefined) return isQuorum;
  const gone = world.nodes.filter(({ isDestroyed }) => isDestroyed);
  const areReplaced = gone.every(({ id }) => {
    const peers = peersOf(id);
    return 2 * gone.filter((one) => peers.includes(one.id)).length <= peers.length;
  });
  return (nodes) => areReplaced && isQuorum([...nodes, ...gone.map(({ index }) => index)]);
}
