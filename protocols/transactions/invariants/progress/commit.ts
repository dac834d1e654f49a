/** Progress of two- and three-phase commit. */
import type { Invariant, WorldView } from '../../../../sim/engine/index.ts';
import type { CommitOptions } from '../../commit/options.ts';
import type { CommitState } from '../../commit/state.ts';
import { deadlocked } from '../waiting.ts';
import { longestBackoffMs, progressOf, runningIn, type Task } from './monitor.ts';

export const commitProgress: Invariant = progressOf(
  {
    id: 'transactions/progress',
    title: 'with all nodes up and no faults, every attempt commits or aborts, and frees its locks',
    source: 'Bernstein, Hadzilacos and Goodman 1987, §3.5 and §7.3, AC5',
  },
  { tasks, longestMs },
);

/** The termination protocol waits for the coordinator, for a peer, and for its successor. */
const TIMEOUTS = 3;

function longestMs(options: CommitOptions, roundTripMs: number): number {
  const { deadlocks, patience, resendMs, lockTimeoutMs, detectMs } = options;
  const cureMs = deadlocks === 'timeout' ? lockTimeoutMs : deadlocks === 'detection' ? detectMs : 0;
  return TIMEOUTS * ((patience + 1) * resendMs + roundTripMs) + cureMs;
}

function tasks(world: WorldView): Task[] {
  const running = runningIn<CommitState>(world);
  const queued = new Set(running.flatMap(([, state]) => queuedAt(state)));
  const attempts = running.flatMap(([, { transactions }]) => transactions);
  const underWay = new Set(
    attempts.flatMap(({ id, phase }) => (phase === 'backing off' ? [] : id)),
  );
  const delayMs = longestBackoffMs(world.options as CommitOptions);
  const ofAttempts = attempts.flatMap(({ id, phase, position }): Task[] => {
    if (phase === 'backing off') return [{ text: `${id} is backing off`, delayMs }];
    if (phase !== 'executing') return [{ text: `${id} is ${phase}` }];
    return queued.has(id) ? [] : [{ text: `${id} stays at step ${position + 1}` }];
  });
  const ofNodes = running.flatMap(([name, state]) => [
    ...deadlocked(world, state).map(
      (id) => `${id} is deadlocked at ${name} behind ${blockersAt(state, id).join(' ')}`,
    ),
    ...[...new Set([...state.workspaces.map(({ id }) => id), ...holdersAt(state)])]
      .filter((id) => !underWay.has(id))
      .map((id) => `${name} has not ended ${id}`),
    ...state.decisions.map(({ id }) => `${name} keeps the commit record of ${id}`),
  ]);
  return [...ofAttempts, ...ofNodes.map((text) => ({ text }))];
}

/** The transactions that wait for a lock which another one holds. */
function queuedAt({ locks }: CommitState): string[] {
  return locks.flatMap(({ holders, queue }) =>
    queue
      .map(({ transaction }) => transaction)
      .filter((id) => holders.some(({ transaction }) => transaction !== id)),
  );
}

/** The holders of the lock for which a transaction waits. */
function blockersAt({ locks }: CommitState, id: string): string[] {
  const lock = locks.find(({ queue }) => queue.some(({ transaction }) => transaction === id));
  return lock?.holders.map(({ transaction }) => transaction) ?? [];
}

function holdersAt({ locks }: CommitState): string[] {
  return locks.flatMap(({ holders }) => holders.map(({ transaction }) => transaction));
}
