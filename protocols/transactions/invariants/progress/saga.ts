/** Progress of sagas: each one in a log goes on, forward or back. */
import type { Invariant, WorldView } from '../../../../sim/engine/index.ts';
import type { SagaOptions, SagaState } from '../../saga/state.ts';
import { progressOf, runningIn, type Task } from './monitor.ts';

export const sagaProgress: Invariant = progressOf(
  {
    id: 'saga/progress',
    title: 'with all nodes up and no faults, every saga in a log completes or is compensated',
    source: 'Garcia-Molina and Salem 1987, §2 and §4',
  },
  { tasks, longestMs },
);

function longestMs({ resendMs }: SagaOptions, roundTripMs: number): number {
  return 3 * (resendMs + roundTripMs);
}

/** Reads the logs, because an orchestrator may have lost sight of a saga. */
function tasks(world: WorldView): Task[] {
  return runningIn<SagaState>(world).flatMap(([, { log }]) =>
    log
      .entries()
      .filter(([, { phase }]) => phase === 'forward' || phase === 'back')
      .map(([id, { phase, done, steps }]) => ({
        text: `saga ${id} stays at ${done.length} of ${steps.length} steps on its way ${phase}`,
      })),
  );
}
