/** Crash, kill, stop, upgrade, restart, wipe, pause, resume. */
import {
  spend,
  crash,
  kill,
  pause,
  resume,
  type FaultAction,
  type NodeRuntime,
  type World,
} from '../../engine/index.ts';
import { isRecovering } from '../electorate.ts';
import type { DestroyFault, NodeFault } from '../fault.ts';
import { namesOf, resolve, resolveNodes } from '../nodes.ts';
import type { Performed } from '../performed.ts';
import { endSpan, spansOf, switchOn } from '../spans.ts';

type Kind<K extends NodeFault['kind']> = Extract<NodeFault, { kind: K }>;
type NodeTest = (node: NodeRuntime) => boolean;

const isUp = (node: NodeRuntime) => node.status === 'up';
const isDown = (node: NodeRuntime) => node.status === 'down' && !node.isDestroyed;
const isPaused = (node: NodeRuntime) => node.status === 'paused';
const isRunning = (node: NodeRuntime) => node.status !== 'down';

/** The amount of these spans is the incarnation that they hold. */
const pausedSpan = ({ id }: NodeRuntime): string => `paused ${id}`;
const downSpan = ({ id }: NodeRuntime): string => `down ${id}`;
const indicesOf = (nodes: readonly NodeRuntime[]): number[] => nodes.map(({ index }) => index);

export function performCrash(world: World, fault: Kind<'crash'>): Performed {
  const { running, down } = targetsOf(world, fault.nodes);
  const nodes = victims(world, running, fault.limit);
  for (const node of nodes) crash(world, node);
  return downUntilEnd(world, fault, nodes, down);
}

export function performKill(world: World, fault: Kind<'kill'>): Performed {
  const { lives, ...done } = fault;
  if (lives !== undefined) return endGracePeriod(world, done, lives);
  const { running, down } = targetsOf(world, fault.nodes);
  const nodes = victims(world, running, fault.limit);
  for (const node of nodes) kill(world, node);
  return downUntilEnd(world, fault, nodes, down);
}

/** This kill was counted with its `stop`, which also says when the nodes restart. */
function endGracePeriod(world: World, fault: Kind<'kill'>, lives: readonly number[]): Performed {
  const isMeant = (node: NodeRuntime) =>
    isRunning(node) && lives[fault.nodes.indexOf(node.id)] === node.incarnation;
  const nodes = resolveNodes(world, fault.nodes, isMeant);
  for (const node of nodes) kill(world, node);
  return { done: { ...fault, nodes: namesOf(world, nodes) }, undo: null };
}

/** A process without `onStop` ends immediately. A paused one does not see the signal. */
export function performStop(world: World, fault: Kind<'stop'>): Performed {
  const { running, down } = targetsOf(world, fault.nodes);
  const nodes = victims(world, running, fault.limit);
  for (const node of nodes) {
    if (isUp(world.own(node)) && !world.nodeActions.stop(world.own(node))) kill(world, node);
  }
  const left = nodes.filter((node) => isRunning(world.own(node)));
  if (left.length > 0) {
    const lives = left.map((node) => world.own(node).incarnation);
    const end = { kind: 'kill', nodes: namesOf(world, left), lives };
    world.scheduleFault(world.now + fault.graceUs, end);
  }
  if (fault.restartUs === undefined) return downUntilEnd(world, fault, nodes, down);
  restartOnExit(world, nodes, fault.restartUs);
  return stopped(world, fault, nodes, nodes, 'restart');
}

/** How often a supervisor checks whether a process that it has stopped has exited. */
const POLL_US = 250_000;

function restartOnExit(world: World, nodes: readonly number[], afterUs: number): void {
  if (nodes.length === 0) return;
  const lives = nodes.map((node) => world.own(node).incarnation);
  const restart = { kind: 'restart', nodes: namesOf(world, nodes), lives };
  world.scheduleFault(world.now + afterUs, restart);
}

export function performUpgrade(world: World, fault: Kind<'upgrade'>): Performed {
  const { versions = 1 } = world.protocol;
  const nodes = resolveNodes(
    world,
    fault.nodes,
    (node) => isRunning(node) && node.version + 1 < versions,
  );
  for (const node of nodes) {
    kill(world, node);
    world.own(node).version++;
    world.start(node);
  }
  return { done: { ...fault, nodes: namesOf(world, nodes) }, undo: null };
}

export function performRestart(world: World, fault: Kind<'restart'>): Performed {
  const { lives, ...done } = fault;
  if (lives !== undefined) {
    const isStopping = (node: NodeRuntime) =>
      isRunning(node) && lives[fault.nodes.indexOf(node.id)] === node.incarnation;
    restartOnExit(world, resolveNodes(world, fault.nodes, isStopping), POLL_US);
  }
  const nodes = released(world, fault.nodes, isDown, downSpan).filter(() =>
    spend(world, 'restarts'),
  );
  for (const node of nodes) world.start(node);
  return { done: { ...done, nodes: namesOf(world, nodes) }, undo: null };
}

/** A node that is already down loses its disk too. */
export function performWipe(world: World, fault: Kind<'wipe'>): Performed {
  const { limit } = fault;
  const nodes = victims(world, resolveNodes(world, fault.nodes), limit);
  for (const node of nodes) {
    crash(world, node);
    world.own(node).disk.wipe();
  }
  return downUntilEnd(world, fault, nodes, []);
}

/** With a duration it is a wipe, which a restart ends. */
export function performDestroy(world: World, fault: DestroyFault): Performed {
  if ('forUs' in fault) return performWipe(world, { ...fault, kind: 'wipe' });
  const named = resolveNodes(world, fault.nodes, (node) => !node.isDestroyed);
  const nodes = victims(world, named);
  for (const index of nodes) {
    crash(world, index);
    const node = world.own(index);
    node.destroyedDisk = node.durable;
    node.disk.wipe();
    // The machine of a process that was killed before still has power.
    node.hasPower = false;
    node.isDestroyed = true;
  }
  return { done: { ...fault, nodes: namesOf(world, nodes) }, undo: null };
}

export function performPause(world: World, fault: Kind<'pause'>): Performed {
  const named = nodesNamed(world, fault.nodes, isUp);
  const paused = indicesOf(named.filter(isPaused));
  const nodes = spare(world, indicesOf(named.filter(isUp)), fault.limit);
  for (const node of nodes) pause(world, node);
  const ending = [...nodes, ...paused].filter((index) => {
    const node = world.nodes[index] as NodeRuntime;
    return switchOn(world, pausedSpan(node), fault, paused.includes(index), node.incarnation);
  });
  return stopped(world, fault, nodes, ending, 'resume');
}

export function performResume(world: World, fault: Kind<'resume'>): Performed {
  const nodes = released(world, fault.nodes, isPaused, pausedSpan);
  for (const node of nodes) resume(world, node);
  return { done: { ...fault, nodes: namesOf(world, nodes) }, undo: null };
}

/** Restarts or resumes all nodes that are not up, and returns their names. */
export function reviveNodes(world: World): string[] {
  const nodes = world.nodes
    .filter((node) => !node.isDestroyed || world.config.replacesNoMachine !== true)
    .filter((node) => isPaused(node) || (!isUp(node) && spend(world, 'restarts')))
    .map(({ index }) => index);
  for (const node of nodes) {
    if (!resume(world, node)) world.start(node);
  }
  return namesOf(world, nodes);
}

/** As many of `nodes` as can stop without more than `limit` nodes being stopped or recovering. */
function spare(world: World, nodes: readonly number[], limit = Infinity): readonly number[] {
  const isOut = (node: NodeRuntime) => !isUp(node) || isRecovering(world, node.index);
  let stoppedAlready = limit === Infinity ? 0 : world.nodes.filter(isOut).length;
  return nodes.filter((index) => {
    if (limit === Infinity || isOut(world.nodes[index] as NodeRuntime)) return true;
    if (stoppedAlready >= limit) return false;
    stoppedAlready++;
    return true;
  });
}

/** As many of `nodes` as may crash within `limit` and the scenario's bounds, which count them. */
export function victims(world: World, nodes: readonly number[], limit?: number): readonly number[] {
  return spare(world, nodes, limit).filter(
    (index) => !isRunning(world.nodes[index] as NodeRuntime) || spend(world, 'crashes'),
  );
}

/** The nodes that `refs` name. `fits` only guides the choice of `{any}`. */
function nodesNamed(world: World, refs: readonly string[], fits: NodeTest): NodeRuntime[] {
  return resolve(world, refs, fits).flatMap((actor) => world.nodes[actor] ?? []);
}

/** The targets of a fault that ends processes. It may prolong the outage of those that are down. */
export function targetsOf(
  world: World,
  refs: readonly string[],
): Record<'running' | 'down', number[]> {
  const named = nodesNamed(world, refs, isRunning);
  return { running: indicesOf(named.filter(isRunning)), down: indicesOf(named.filter(isDown)) };
}

/** Keeps the nodes that were `hit` down until the fault ends, and those that another one holds. */
export function downUntilEnd(
  world: World,
  fault: FaultAction,
  hit: readonly number[],
  down: readonly number[],
): Performed {
  const ending = [...hit, ...down].filter((index) => {
    const node = world.nodes[index] as NodeRuntime;
    const name = downSpan(node);
    const wasOn = spansOf(world, name).some(({ amount }) => amount === node.incarnation);
    return (wasOn || hit.includes(index)) && switchOn(world, name, fault, wasOn, node.incarnation);
  });
  return stopped(world, fault, hit, ending, 'restart');
}

/** The nodes that fit, without those that another fault holds for longer. */
function released(
  world: World,
  refs: readonly string[],
  fits: NodeTest,
  spanOf: (node: NodeRuntime) => string,
): number[] {
  const free = nodesNamed(world, refs, fits).filter((node) => {
    const others = endSpan(world, spanOf(node));
    return !others.some(({ amount }) => amount === node.incarnation);
  });
  return indicesOf(free.filter(fits));
}

/** `done.prolonged` has the nodes that were stopped already, and now stay so for longer. */
function stopped(
  world: World,
  fault: FaultAction,
  hit: readonly number[],
  ending: readonly number[],
  by: 'restart' | 'resume',
): Performed {
  const undo = ending.length === 0 ? null : { kind: by, nodes: namesOf(world, ending) };
  const prolonged = namesOf(
    world,
    ending.filter((node) => !hit.includes(node)),
  );
  const done = { ...fault, nodes: namesOf(world, hit), ...(prolonged.length > 0 && { prolonged }) };
  return { done, undo };
}
