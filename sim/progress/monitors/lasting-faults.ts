/** What becomes of the checks of progress while faults stay in force. */
import { isEventuallyRule, noteOutcome, STALL_EXCUSED, stallCheckOf } from '../../engine/index.ts';
import { stopsAt, type Director, type World } from '../../engine/index.ts';
import { excuseIn, faultText, latestFault, type Excuse } from '../../faults/index.ts';
import { isMemberCheck } from '../members/checks.ts';
import { PROGRESS } from './core-progress.ts';

/**
 * A director without faults of its own. While those of a schedule cut the quorum off, it keeps
 * `faultsPending` above zero, for the checks of convergence that wait for that.
 */
export class LastingFaults implements Director {
  pending = 0;

  get lasting(): number {
    return this.pending;
  }

  begin(): void {}

  afterEvent(world: World, actor: number): void {
    if (actor === -1) this.pending = excuseIn(world)?.kind === 'cut-off' ? 1 : 0;
  }

  hash(): number {
    return 0;
  }

  fork(): LastingFaults {
    const copy = new LastingFaults();
    copy.pending = this.pending;
    return copy;
  }
}

/**
 * Whether the stall that this check has just reported is excused. If so, the run notes it.
 *
 * A stall that the scenario expects is not excused, and neither is one of an `eventually` rule,
 * which may state what nodes do without a quorum. The lasting faults of a timeline excuse those
 * too, or a shrink could cause the stall by removing the end of a fault.
 */
export function excusesStall(world: World, invariant: string, isExpected: boolean): boolean {
  if (stopsAt(world.config, STALL_EXCUSED, invariant)) return false;
  const excuse = excuseOfStall(world, invariant, isExpected);
  if (excuse === null) return false;
  const fault = excuse.fault && faultText(excuse.fault, world.nodes.length);
  noteOutcome(world, { invariant, outcome: 'excused', cause: fault ?? 'the network is slow' });
  return true;
}

function excuseOfStall(world: World, id: string, isExpected: boolean): Excuse | null {
  // A search adds these checks to a run that does not list them.
  const isAdded = id === PROGRESS || isMemberCheck(id);
  const stated = stallCheckOf(world.config, id) ?? (isAdded ? { needsOnlyQuorum: true } : null);
  if (stated === null) return null;
  if (id === PROGRESS && latestFault(world, 'lasting-cut') !== null)
    return excuseIn(world, { needsOnlyQuorum: true, ignoresLastingCuts: true });
  if ((world.director?.lasting ?? 0) > 0) return excuseIn(world) ?? excuseIn(world, stated);
  return isExpected || isEventuallyRule(id) ? null : excuseIn(world, stated);
}
