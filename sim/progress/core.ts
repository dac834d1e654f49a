/** Which nodes run during a check of progress. They are its core. */
import { byAge, leftOf, type World } from '../engine/index.ts';
import { decidersOf, resolveNodes, shuffled, unfitToVote } from '../faults/index.ts';
import { hasLog } from './members/goal.ts';
import { observe } from '../faults/index.ts';
import { inFlight } from './losses.ts';
import type { Rng } from '../faults/index.ts';
import { tolerates, type ProgressScope } from './scope.ts';

/** The nodes that run, and as many of the others as the bounds allow to restart. */
export function availableNodes(world: World): number[] {
  const isFinal = world.config.replacesNoMachine === true;
  const gone = world.nodes.filter(({ isDestroyed }) => isDestroyed && isFinal);
  const down = world.nodes.filter((node) => node.status === 'down' && !gone.includes(node));
  const lost = [...gone, ...down.slice(leftOf(world, 'restarts'))];
  return world.nodes.filter((node) => !lost.includes(node)).map(({ index }) => index);
}

/** Without a log or a stated quorum, a protocol may rightly need all of its nodes. */
export function decidesByQuorum(world: World): boolean {
  return (
    hasLog(world) || world.nodes.some(({ index }) => observe(world, index)?.quorum !== undefined)
  );
}

/** A random quorum, of correct nodes if possible. Without a log or quorums, all nodes. */
export function drawCore(world: World, rng: Rng): number[] {
  if (!decidesByQuorum(world)) return availableNodes(world);
  return withoutSpare(world, inRandomOrder(world, rng), decidersOf(world));
}

export function latestSender(world: World): number | undefined {
  const from = inFlight(world).sort(byAge).at(-1)?.from;
  return from !== undefined && from < world.nodes.length ? from : undefined;
}

/** In one of this many checks, only the preferred nodes stay down, and no others crash. */
const SPARING_ONE_IN = 4;

/**
 * A quorum without the nodes whose absence a stall most often needs: those that are down, the
 * leader, the latest sender, or the one that knows most. Restarting them would repair the cluster.
 */
export function drawSurvivors(
  world: World,
  scope: ProgressScope,
  rng: Rng,
  victim?: number,
): number[] {
  const down = world.nodes.filter(({ status }) => status === 'down').map(({ index }) => index);
  const decided = (node: number): number => observe(world, node)?.decided ?? -1;
  const foremost = [...world.nodes.keys()].sort((a, b) => decided(b) - decided(a)).slice(0, 1);
  const leader = resolveNodes(world, ['{leader}']);
  const sender = latestSender(world) ?? [];
  const choices = [down, down, down, leader, [sender].flat(), foremost, []];
  const preferred = victim === undefined ? (choices[rng.below(choices.length)] ?? []) : [victim];
  const isSparing = preferred.length > 0 && rng.below(SPARING_ONE_IN) === 0;
  const mayStayDown = (node: number): boolean =>
    scope.faults === undefined
      ? scope.crashes > 0 || down.includes(node)
      : scope.faults.destroy?.includes(world.nodeIds[node] as string) === true;
  const order = [...preferred, ...(isSparing ? [] : inRandomOrder(world, rng))];
  // Such a quorum may have a node that has missed a change of members.
  const asksNewest = tolerates(scope, 'any-quorum') && rng.below(2) === 0;
  const decides = decidersOf(world, asksNewest ? foremost : undefined);
  return withoutSpare(world, order.filter(mayStayDown), decides);
}

function inRandomOrder(world: World, rng: Rng): number[] {
  return shuffled(world.nodes.length, (bound) => rng.below(bound));
}

/** Takes the Byzantine nodes and then those of `order` away, as long as a quorum is left. */
export function withoutSpare(
  world: World,
  order: readonly number[],
  decides: (nodes: readonly number[]) => boolean,
): number[] {
  const all = availableNodes(world);
  const correct = all.filter((node) => !world.isByzantine(node));
  const unfit = unfitToVote(world);
  const isEnough = (nodes: readonly number[]): boolean =>
    decides(nodes.filter((node) => !unfit.includes(node)));
  let core = isEnough(correct) ? correct : all;
  for (const node of order) {
    const rest = core.filter((one) => one !== node);
    if (isEnough(rest)) core = rest;
  }
  return core;
}
