/**
 * A stall costs its whole wait, and most candidates of its shrink stall too. So they wait only
 * briefly, and the result gets the whole wait.
 */
import type { Violation, World } from '../../engine/index.ts';
import type { Move } from './move.ts';
import type { Variant } from './variant.ts';

/** Continues a world after its last step, and returns whether it seems to fail. */
export type ShortWait = (world: World) => boolean;

/** A run that was once the best. */
export interface Accepted {
  readonly moves: readonly Move[];
  readonly variant: Variant;
  readonly root: World;
}

interface Confirmed {
  readonly run: Accepted;
  readonly violation: Violation;
}

export class ShortWaits {
  /** Those that have not misled the shrink, the shortest first. */
  private waits: readonly ShortWait[];
  private confirmed: Confirmed | null = null;
  /** The runs that only a short wait has accepted since. */
  private unconfirmed: Accepted[] = [];

  constructor(waits: readonly ShortWait[]) {
    this.waits = waits;
  }

  /** The wait of the next candidate. Undefined: the whole wait. */
  get current(): ShortWait | undefined {
    return this.waits[0];
  }

  get hasUnconfirmed(): boolean {
    return this.unconfirmed.length > 0;
  }

  add(run: Accepted): void {
    this.unconfirmed.push(run);
  }

  /**
   * Returns a late run that fails with the whole wait, or null if it finds none. Unless that is the
   * latest run, further candidates wait longer.
   */
  confirm(violationOf: (run: Accepted) => Violation | null): Confirmed | null {
    const runs = this.unconfirmed.splice(0);
    const fails = (place: number): boolean => {
      const run = runs[place] as Accepted;
      const violation = violationOf(run);
      if (violation !== null) this.confirmed = { run, violation };
      return violation !== null;
    };
    if (fails(runs.length - 1)) return this.confirmed;
    this.waits = this.waits.slice(1);
    // Bisects between a run that fails and a later one that passes.
    for (let failing = -1, passing = runs.length - 1; passing - failing > 1;) {
      const middle = Math.floor((failing + passing) / 2);
      if (fails(middle)) failing = middle;
      else passing = middle;
    }
    return this.confirmed;
  }
}
