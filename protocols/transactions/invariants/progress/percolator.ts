/** Progress of Percolator: an abandoned lock blocks a reader only until it expires. */
import type { Invariant, WorldView } from '../../../../sim/engine/index.ts';
import type { PercolatorOptions, PercolatorState } from '../../percolator/state.ts';
import { longestBackoffMs, progressOf, runningIn, type Task } from './monitor.ts';

export const percolatorProgress: Invariant = progressOf(
  {
    id: 'percolator/progress',
    title: 'with all nodes up and no faults, every attempt ends, and no lock keeps a read waiting',
    source: 'Peng and Dabek 2010, §2.2',
  },
  { tasks, longestMs },
);

/** A lock from the future, after a clock was set back, may take twice its time to expire. */
function longestMs({ lockTtlMs, resendMs }: PercolatorOptions, roundTripMs: number): number {
  return 2 * lockTtlMs + 3 * (resendMs + roundTripMs);
}

function tasks(world: WorldView): Task[] {
  const running = runningIn<PercolatorState>(world);
  const blocked = new Set(running.flatMap(([, { waiting }]) => waiting.map(({ id }) => id)));
  const delayMs = longestBackoffMs(world.options as PercolatorOptions);
  return running.flatMap(([name, { transactions, waiting, asked, rows }]): Task[] => [
    ...transactions
      .filter(({ id, phase }) => phase !== 'reading' || !blocked.has(id))
      .map(({ id, phase }) => ({
        text: `${id} is ${phase}`,
        ...(phase === 'backing off' && { delayMs }),
      })),
    ...waiting.map(({ id, key }) => ({
      text: `${id} waits for the lock of @${rows.get(key)?.lock?.start} on ${key}`,
    })),
    ...asked.map(({ start }) => ({ text: `${name} asks for the fate of @${start}` })),
  ]);
}
