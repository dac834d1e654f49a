/** A default check reads fields by their names, and a node may mean something else by them. */
import { isUnnamed, ModuleError, runFact } from '../sim/engine/index.ts';
import type { Finding, Invariant, Monitor, WorldView } from '../sim/engine/index.ts';

/** A field of another shape is the user's mistake only if the test names the check. */
export function ifFieldsFit(check: Invariant): Invariant {
  const create = (world: WorldView): Monitor => {
    const monitor = check.create(world);
    return isUnnamed(world, check.id) ? new WhileFitting(check.id, monitor) : monitor;
  };
  return { ...check, create };
}

class WhileFitting implements Monitor {
  private readonly id: string;
  /** Null once a field has not fitted. */
  private monitor: Monitor | null;
  private problem = '';

  constructor(id: string, monitor: Monitor | null) {
    this.id = id;
    this.monitor = monitor;
  }

  get judged(): boolean {
    return this.monitor !== null && this.monitor.judged !== false;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    try {
      return this.monitor?.afterEvent(world, node) ?? null;
    } catch (error) {
      return this.stopAt(error);
    }
  }

  atStop(world: WorldView): Finding | null {
    try {
      return this.monitor?.atStop?.(world) ?? null;
    } catch (error) {
      return this.stopAt(error);
    }
  }

  tallied(world: WorldView): readonly string[] {
    if (this.monitor !== null) return this.monitor.tallied?.(world) ?? [];
    return [runFact('fields-unfit', { invariant: this.id, problem: this.problem })];
  }

  fork(): Monitor {
    const copy = new WhileFitting(this.id, this.monitor?.fork() ?? null);
    copy.problem = this.problem;
    return copy;
  }

  hash(place?: (node: number) => number): number {
    return this.monitor?.hash?.(place) ?? 0;
  }

  private stopAt(error: unknown): null {
    if (!(error instanceof ModuleError)) throw error;
    this.monitor = null;
    this.problem = error.message.split('\n', 1).join('');
    return null;
  }
}
