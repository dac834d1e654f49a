/** Crash, kill, stop, upgrade, restart, wipe, pause, resume. */
import {
  spend,
  crash,
  kill,
  pause,
  resume,
  type NodeRuntime,
  type World,
} from '../../engine/index.ts';
import type { DestroyFault, NodeFault } from '../fault.ts';
import { namesOf, resolveNodes } from '../nodes.ts';
import type { Performed } from '../performed.ts';

type Kind<K extends NodeFault['kind']> = Extract<NodeFault, { kind: K }>;

const isUp = (node: NodeRuntime) => node.status === 'up';
const isDown = (node: NodeRuntime) => node.status === 'down' && !node.isDestroyed;
const isPaused = (node: NodeRuntime) => node.status === 'paused';
const isRunning = (node: NodeRuntime) => node.status !== 'down';

export function performCrash(world: World, fault: Kind<'crash'>): Performed {
  const { limit } = fault;
  const nodes = victims(world, resolveNodes(world, fault.nodes, isRunning), limit);
  for (const node of nodes) crash(world, node);
  return stopped(world, fault, nodes, 'restart');
}

export function performKill(world: World, fault: Kind<'kill'>): Performed {
  const { limit, lives, nodes: named } = fault;
  const isMeant = ({ id, incarnation }: NodeRuntime) =>
    lives === undefined || lives[named.indexOf(id)] === incarnation;
  const running = resolveNodes(world, named, (node) => isRunning(node) && isMeant(node));
  // The kill that ends a grace period was counted with its `stop`.
  const nodes = (lives === undefined ? victims : spare)(world, running, limit);
  for (const node of nodes) kill(world, node);
  const { lives: _, ...done } = fault;
  return stopped(world, done, nodes, 'restart');
}

/** A process without `onStop` ends immediately. A paused one does not see the signal. */
export function performStop(world: World, fault: Kind<'stop'>): Performed {
  const nodes = victims(world, resolveNodes(world, fault.nodes, isRunning), fault.limit);
  for (const node of nodes) {
    if (isUp(world.own(node)) && !world.nodeActions.stop(world.own(node))) kill(world, node);
  }
  const left = nodes.filter((node) => isRunning(world.own(node)));
  if (left.length > 0) {
    const lives = left.map((node) => world.own(node).incarnation);
    const end = { kind: 'kill', nodes: namesOf(world, left), lives };
    world.scheduleFault(world.now + fault.graceUs, end);
  }
  if (fault.restartUs !== undefined) restartOnExit(world, nodes, fault.restartUs);
  return stopped(world, fault, nodes, 'restart');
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
  const nodes = resolveNodes(world, fault.nodes, isDown).filter(() => spend(world, 'restarts'));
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
  return stopped(world, fault, nodes, 'restart');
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
  const { limit } = fault;
  const nodes = spare(world, resolveNodes(world, fault.nodes, isUp), limit);
  for (const node of nodes) pause(world, node);
  return stopped(world, fault, nodes, 'resume');
}

export function performResume(world: World, fault: Kind<'resume'>): Performed {
  const nodes = resolveNodes(world, fault.nodes, isPaused);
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

/** As many of `nodes` as can stop without more than `limit` nodes being stopped in total. */
function spare(world: World, nodes: readonly number[], limit = Infinity): readonly number[] {
  let stoppedAlready = world.nodes.filter((node) => !isUp(node)).length;
  return nodes.filter((index) => {
    if (!isUp(world.nodes[index] as NodeRuntime)) return true;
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

function stopped(
  world: World,
  fault: NodeFault,
  actors: readonly number[],
  by: 'restart' | 'resume',
): Performed {
  const nodes = namesOf(world, actors);
  return { done: { ...fault, nodes }, undo: nodes.length === 0 ? null : { kind: by, nodes } };
}
