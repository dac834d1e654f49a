/** How far each node lags behind the decided log, for `replication_lag_seconds`. */
import type { WorldView } from '../../engine/index.ts';
import { observationOf } from './epoch.ts';

export class Lag {
  /** When each position was first known to be decided, in microseconds; index 0 is unused. */
  private readonly decidedAt: number[] = [0];
  /** The decided position that each node last reported. */
  private readonly known: number[] = [];

  /** Looks at the node that an event touched. */
  afterEvent(world: WorldView, node: number): void {
    const decided = observationOf(world, node)?.decided;
    if (decided === undefined) return;
    this.known[node] = decided;
    while (this.decidedAt.length <= decided) this.decidedAt.push(world.now);
  }

  /** The age in microseconds of the oldest decision that the node lacks, or 0. */
  behindUs(world: WorldView, node: number): number {
    const since = this.decidedAt[(this.known[node] ?? 0) + 1];
    return since === undefined ? 0 : world.now - since;
  }
}
