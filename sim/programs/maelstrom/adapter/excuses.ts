/** The nodes from which no answer can be demanded once the faults have ended. */
import { runFact, type RunFact, type World } from '../../../engine/index.ts';
import type { ClientHistory } from '../../../history/index.ts';
import { isImpaired } from '../../cluster/index.ts';

/** The note of a check that would have failed without one of these excuses. */
export function excusedFact(invariant: string): RunFact {
  return runFact('check-outcome', { invariant, outcome: 'dropped', cause: 'excused' });
}

/** Whether an operator may have removed this node. */
export function mayHaveLeft(history: ClientHistory, host: string): boolean {
  let hasLeft = false;
  let leftAt = 0;
  for (const { input, outcome, invokedAt, completedAt } of history) {
    if (input['node'] !== host || outcome === 'fail') continue;
    if (input.type === 'leave') {
      hasLeft = true;
      // With an unknown outcome, it may take effect after any later `join`.
      leftAt = Math.max(leftAt, completedAt ?? Infinity);
    } else if (input.type === 'join' && outcome === 'ok' && invokedAt > leftAt) hasLeft = false;
  }
  return hasLeft;
}

const DISK_FAULTS = new Set<unknown>([
  'full',
  'failing',
  'fail',
  'corrupt',
  'corrupt-entry',
  'lying-fsync',
]);

/** Reads from memory may work despite these faults. */
function hasWrongClockOrSlowDisk({ nodes, now }: World): boolean {
  return nodes.some(({ clock, disk }) => clock.read(now) !== now || disk.faults.slowUs > 0);
}

/**
 * Whether a correct database may refuse writes until an operator comes. A node that has left may
 * have been the primary, or a replica that every write needs.
 */
export function mayBeReadOnly(world: World, history: ClientHistory): boolean {
  if (hasWrongClockOrSlowDisk(world)) return true;
  if (world.nodeIds.some((host) => mayHaveLeft(history, host))) return true;
  for (let link = world.struck; link !== null; link = link.before) {
    const { kind, problem, effect } = link.done;
    if (DISK_FAULTS.has(problem ?? effect ?? kind)) return true;
  }
  return isImpaired(world);
}
