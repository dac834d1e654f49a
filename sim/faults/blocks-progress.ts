/** Whether the faults in force still excuse a cluster from making progress. */
import { isEventual, type FaultAction, type NodeRuntime, type World } from '../engine/index.ts';
import { isLying } from './effects/byzantine.ts';
import { decidersOf } from './electorate.ts';
import { groups } from './reach.ts';
import { LinkRule } from './effects/links.ts';
import { activePartitions } from './effects/partitions.ts';

/**
 * True unless some group with a quorum of the voters is free of faults: its nodes are up, with
 * true-running clocks and disks that write at their usual speed; every link within it is open both
 * ways, without link faults; and no link, in either direction, joins it to a node outside that
 * runs. So a node that stays down or a minority that stays cut off is no harm: the others must go
 * on without it. A leader that half of the nodes do not hear is, for it may disturb an election for
 * ever. So is a Byzantine node, unless the protocol promises progress in spite of it.
 */
export function faultsBlockProgress(world: World): boolean {
  if (isLying(world) && !toleratesLies(world)) return true;
  const counted = isLying(world) ? world.correctNodes : world.nodes;
  const running = counted.filter(({ status }) => status === 'up').map(({ index }) => index);
  const decides = decidersOf(world);
  if (!decides(running)) return true;
  const partitions = activePartitions(world);
  const linkFaults = world.network.inForce.filter((rule) => rule instanceof LinkRule);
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

/** Whether correct nodes owe progress while the Byzantine ones, a third at most, misbehave. */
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

/** Lies, tears and rot on a disk do not slow anybody down: they show after a crash. */
function isHealthy({ clock, disk }: NodeRuntime): boolean {
  return clock.driftPpm === 0 && disk.refusal === null && disk.faults.slowUs === 0;
}
