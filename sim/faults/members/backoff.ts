/** PBFT doubles its timeout in each view, so earlier views can push a decision past a deadline. */
import type { World } from '../../engine/index.ts';
import { observe } from '../nodes.ts';

/** The views of the running nodes at one event. */
export interface Views {
  readonly event: number;
  readonly views: readonly number[];
}

export function viewsIn(world: World): Views {
  const views = world.nodes.flatMap(({ index }) => observe(world, index)?.epoch ?? []);
  return { event: world.eventIndex, views };
}

/**
 * Whether the nodes are still changing views, but too slowly to have got past f faulty primaries.
 * `atCommands` has the views at each command of the check.
 */
export function isBackingOff(world: World, atCommands: readonly Views[]): boolean {
  const { views } = viewsIn(world);
  const first = Math.max(...(atCommands[0]?.views ?? []));
  const faults = Math.floor((world.nodes.length - 1) / 3);
  if (first <= 0 || Math.min(...views) > first + faults + 1) return false;
  const hasMoved = atCommands.at(-2)?.views.some((view, node) => view !== views[node]) === true;
  return hasMoved || hasTimerFromBefore(world, atCommands.at(-1)?.event ?? 0);
}

function hasTimerFromBefore({ nodes }: World, event: number): boolean {
  const running = nodes.filter(({ status }) => status === 'up');
  const timers = running.flatMap((node) => [...node.timers.values()]);
  return timers.some(({ armed, cause }) => armed && cause < event);
}
