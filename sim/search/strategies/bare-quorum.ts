/** Only a liveness invariant that asks for it is checked while a search keeps nodes down. */
import { isEventual, type Invariant, type Monitor, type World } from '../../engine/index.ts';

export function needsAllNodes(invariant: Invariant): boolean {
  return isEventual(invariant) && invariant.needsOnlyQuorum !== true;
}

/** Stops the monitors that need all nodes. The run then counts as no evidence for them. */
export function stopMonitorsOfAllNodes(world: World): void {
  const { invariants } = world.config;
  world.watchers = world.watchers.map((watcher) => {
    const checked = invariantsOfMonitor(watcher.id, invariants);
    if (!checked.some(needsAllNodes)) return watcher;
    const monitor: Monitor = {
      unjudged: checked.map(({ id }) => id),
      afterEvent: () => null,
      fork: () => monitor,
    };
    return { ...watcher, monitor };
  });
}

function invariantsOfMonitor(id: string, invariants: readonly Invariant[]): Invariant[] {
  const together = invariants.find((one) => one.id === id)?.together;
  return invariants.filter((one) => (together ? one.together === together : one.id === id));
}
