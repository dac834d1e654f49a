/** PBFT doubles its timeout in each view, so earlier views can push a decision past a deadline. */
import type { WithClassDetails, World } from '../../engine/index.ts';
import { observe } from '../nodes.ts';

/** From this view on, a doubled timeout outlasts the last two waits of the check. */
const SLOW_VIEW = 4;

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
  if (hasMoved) return true;
  // A class may count its timeout in ticks, or compare it with the clock at each tick.
  if (Math.max(...views) >= SLOW_VIEW) return timersIn(world).length > 0;
  const lastCommand = atCommands.at(-1)?.event ?? 0;
  return timersIn(world).some(({ cause, isRoutine }) => !isRoutine && cause < lastCommand);
}

/** The timers of the running nodes. `cause` is the event that has set one. */
function timersIn({ nodes, protocol }: World): { cause: number; isRoutine: boolean }[] {
  const details = protocol as WithClassDetails;
  return nodes.flatMap(({ status, state, timers }) => {
    if (status !== 'up' || state === null) return [];
    const running = [...timers.values()].filter(({ armed }) => armed);
    return running.map(({ name, key, cause }) => ({
      cause,
      isRoutine: details.isRoutineTimer?.(state, name, key) === true,
    }));
  });
}
