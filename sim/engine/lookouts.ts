/**
 * A check of progress waits while faults are pending, so it would never see a stall under faults
 * that never end. A lookout is a copy of its monitor that does not wait for those. All that it can
 * report is a stall, which is then excused and told. The monitor itself stays undecided.
 */
import { aside } from './aside.ts';
import type { Finding, Monitor, Watcher } from './monitor.ts';
import { noteAbandoned, stallCheckOf } from './outcomes.ts';
import type { World } from './world-interface.ts';

export function hasLastingFaults({ director, config }: World): boolean {
  return (director?.lasting ?? 0) > 0 && config.excusesStall !== undefined;
}

/** The lookouts since the latest fault. A monitor that is its own copy has none. */
export function lookoutsOf(world: World): readonly Watcher[] {
  world.lookouts ??= world.watchers.flatMap((watcher) => {
    if (stallCheckOf(world.config, watcher.id) === null) return [];
    const monitor = watcher.monitor.fork();
    return monitor === watcher.monitor ? [] : [{ ...watcher, monitor }];
  });
  return world.lookouts;
}

/** A user's monitor may assume a healthy quorum. If it throws, it has seen no stall, and stops. */
export function askLookout(
  world: World,
  lookout: Watcher,
  call: (monitor: Monitor) => Finding | null | undefined,
): Finding | null {
  const stop = (error: unknown): void => {
    noteAbandoned(world, 'lasting-faults', error, lookout.id);
    world.lookouts = lookoutsOf(world).filter((one) => one !== lookout);
  };
  world.looksForStall = true;
  try {
    return aside(() => call(lookout.monitor) ?? null, stop);
  } finally {
    world.looksForStall = false;
  }
}
