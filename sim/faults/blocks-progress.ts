/** Whether the active faults excuse a cluster from making progress. */
import { isEventual, type FaultAction, type NodeRuntime, type World } from '../engine/index.ts';
import { isLying } from './effects/byzantine.ts';
import { decidersOf } from './electorate.ts';
import { groups } from './reach.ts';
import { refusesAllRequests } from './effects/error-replies.ts';
import { LinkRule } from './effects/links.ts';
import { StallRule } from './effects/stall.ts';
import { activePartitions } from './effects/partitions.ts';

/**
 * False if some quorum is free of faults: its nodes are up, with healthy clocks and disks, its
 * internal links have no faults, and it has no link in either direction to a running node outside
 * it. A node that stays down or an isolated minority therefore excuses nothing. A leader that
 * reaches only half of the nodes does, because it can disrupt elections forever. So does a
 * Byzantine node, unless the protocol promises progress despite it.
 */
export function faultsBlockProgress(world: World): boolean {
  if (isLying(world) && !toleratesLies(world)) return true;
  if (refusesAllRequests(world)) return true;
  const counted = isLying(world) ? world.correctNodes : world.nodes;
  const running = counted.filter(({ status }) => status === 'up').map(({ index }) => index);
  const replaced = replacedByPeers(world);
  if (replaced === null) return true;
  const isQuorum = decidersOf(world);
  const decides = (nodes: readonly number[]) => isQuorum([...nodes, ...replaced]);
  if (!decides(running)) return true;
  const partitions = activePartitions(world);
  const linkFaults = world.network.inForce.filter(
    (rule) => rule instanceof LinkRule || rule instanceof StallRule,
  );
  const isShut = (a: number, b: number) =>
    partitions.some((partition) => !partition.flaps && partition.severs(a, b));
  const isTroubled = (a: number, b: number) =>
    partitions.some((partition) => partition.severs(a, b)) ||
    linkFaults.some((rule) => rule.touches(a, b));
  const isQuiet = partitions.length === 0 && linkFaults.length === 0;
  const reach = isQuiet ? [running] : groups(running, (a, b) => !isShut(a, b) || !isShut(b, a));
  const hasHealthyQuorum = reach.some(
    (group) =>
      decides(group) &&
      group.every((index) => isHealthy(world.nodes[index] as NodeRuntime)) &&
      (isQuiet || group.every((a) => group.every((b) => a === b || !isTroubled(a, b)))),
  );
  return !hasHealthyQuorum;
}

/** The destroyed programs, if at least half of the peers of each are left. Otherwise null. */
function replacedByPeers({ config: { peersOf }, nodes }: World): number[] | null {
  if (peersOf === undefined) return [];
  const gone = nodes.filter(({ isDestroyed }) => isDestroyed);
  const isReplaced = ({ id }: NodeRuntime) => {
    const peers = peersOf(id);
    return 2 * gone.filter((one) => peers.includes(one.id)).length <= peers.length;
  };
  return gone.every(isReplaced) ? gone.map(({ index }) => index) : null;
}

/** Whether correct nodes must make progress while fewer than a third of the nodes misbehave. */
function toleratesLies({ config, nodes, correctNodes }: World): boolean {
  const isPromised = config.invariants.some((one) => isEventual(one) && one.correctOnly === true);
  return isPromised && 3 * (nodes.length - correctNodes.length) < nodes.length;
}

/** The engine performs each act of a Byzantine node as a fault of its own. */
export function isToleratedLie(world: World, { kind }: FaultAction): boolean {
  return (
    (kind === 'lie' || kind === 'amnesia' || kind === 'twin') &&
    isLying(world) &&
    toleratesLies(world)
  );
}

/** Faked syncs, torn writes and corruption slow nothing down. They matter only after a crash. */
function isHealthy({ clock, disk }: NodeRuntime): boolean {
  return clock.driftPpm === 0 && disk.refusal === null && disk.faults.slowUs === 0;
}
