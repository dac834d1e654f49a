/** The conditions that a timeline can wait for, evaluated on observations after each event. */
import type { NodeRuntime, World } from '../engine/index.ts';
import type { Condition, NodeRef } from './fault.ts';
import { observe, resolveNodes } from './nodes.ts';

/** The values that are fixed when the wait begins. */
export interface Wait {
  /** The highest epoch that had a leader then, or -1. */
  readonly epoch: number;
  /** The nodes that the condition is about, or null for all. */
  readonly among: readonly number[] | null;
}

/** Starts a wait. `among` is resolved now, and current leaders do not count as newly elected. */
export function awaitCondition(world: World, condition: Condition): Wait {
  let epoch = -1;
  for (let i = 0; i < world.nodes.length; i++) {
    const seen = observe(world, i);
    if (seen?.leads === true) epoch = Math.max(epoch, seen.epoch);
  }
  const among: readonly NodeRef[] | undefined = 'among' in condition ? condition.among : undefined;
  return { epoch, among: among === undefined ? null : resolveNodes(world, among) };
}

/**
 * Whether the condition holds. Only `actor` has changed since the last call, so only it is
 * examined. With -1, any node may have changed.
 */
export function holds(world: World, condition: Condition, wait: Wait, actor: number): boolean {
  if (condition.type === 'event') return world.eventIndex >= condition.index;
  const { length } = world.nodes;
  if (actor >= length) return false;
  if (condition.type === 'converged') return isConverged(world, actor);
  if (actor >= 0) return isMet(world, condition, wait, actor);
  for (let node = 0; node < length; node++) if (isMet(world, condition, wait, node)) return true;
  return false;
}

function isMet(
  world: World,
  condition: Exclude<Condition, { type: 'event' | 'converged' }>,
  wait: Wait,
  node: number,
): boolean {
  if (wait.among !== null && !wait.among.includes(node)) return false;
  const seen = observe(world, node);
  if (seen === null) return false;
  switch (condition.type) {
    case 'leader-elected':
      return seen.leads && seen.epoch > wait.epoch;
    case 'decided':
      return seen.decided >= condition.position;
    case 'epoch':
      return seen.epoch >= condition.epoch;
  }
}

/** Empty logs do not count: they are equal before anything has happened. */
function isConverged(world: World, actor: number): boolean {
  if (actor >= 0 && undecided(world, actor) > 0) return false;
  let length = -1;
  for (let i = 0; i < world.nodes.length; i++) {
    if ((world.nodes[i] as NodeRuntime).status !== 'up') continue;
    const own = logLength(world, i);
    if (undecided(world, i) > 0 || (length >= 0 && own !== length)) return false;
    length = own;
  }
  return length > 0;
}

/** For a protocol without a log, uses the decided position. */
function logLength(world: World, node: number): number {
  const seen = observe(world, node);
  return seen?.log?.lastIndex ?? seen?.decided ?? 0;
}

function undecided(world: World, node: number): number {
  return logLength(world, node) - (observe(world, node)?.decided ?? 0);
}
