/** Wraps a user's invariants, so that an exception or an invalid finding names its invariant. */
import type { Fact, Finding, Invariant, Monitor, WorldView } from '../../engine/index.ts';
import { warningsOfMonitor, type Warning } from '../../engine/index.ts';
import { needsWholePhase } from '../../progress/index.ts';
import { errorIn, limited, type Callee } from './calls.ts';

/** The user's invariant behind a monitor. */
interface Guarded extends Callee {
  readonly id: string;
  readonly isLimited: boolean;
}

/**
 * Wraps invariants so that errors in their monitors name the module and the invariant. Programs
 * have time limits of their own, so their invariants are not `isLimited`.
 */
export function guardedInvariants(
  module: string,
  invariants: readonly Invariant[],
  isLimited = true,
): readonly Invariant[] {
  // The engine recognizes a shared monitor by the identity of `together`, so preserve it.
  const shared = new Map<Together, Together>();
  return invariants.map((invariant) => {
    const { id, together } = invariant;
    const guarded = { module, id, what: `the invariant ${id}`, isLimited };
    const made = (make: () => Monitor): Monitor => {
      const monitor = new GuardedMonitor(guarded, safely(guarded, make));
      return needsWholePhase(invariant) ? checkedAtStop(monitor, invariant) : monitor;
    };
    const create = (world: WorldView) => made(() => invariant.create(world));
    if (together === undefined) return { ...invariant, create };
    const known = shared.get(together) ?? ((world, all) => made(() => together(world, all)));
    shared.set(together, known);
    return { ...invariant, create, together: known };
  });
}

/** Nodes that are stuck may have no further event, at which the monitor would see its deadline. */
function checkedAtStop(monitor: Monitor, invariant: Invariant): Monitor {
  if (monitor.atStop !== undefined || monitor.atEnd !== undefined) return monitor;
  const fork = monitor.fork.bind(monitor);
  monitor.fork = () => checkedAtStop(fork(), invariant);
  monitor.atStop = (world) => {
    if (world.faultsPending > 0) return null;
    for (const { index } of invariant.correctOnly ? world.correctNodes : world.nodes) {
      const finding = monitor.afterEvent(world, index);
      if (finding !== null) return finding;
    }
    return null;
  };
  return monitor;
}

type Together = NonNullable<Invariant['together']>;

/** A class, because every fork of a world makes one, and a literal with getters is slow. */
class GuardedMonitor implements Monitor {
  private readonly guarded: Guarded;
  private readonly monitor: Monitor;

  constructor(guarded: Guarded, monitor: Monitor) {
    this.guarded = guarded;
    this.monitor = monitor;
    this.wrapOptionalMethods(this);
  }

  // The engine treats undefined as it treats an absent field.
  get judged(): boolean {
    return this.monitor.judged as boolean;
  }

  get unjudged(): readonly string[] {
    return this.monitor.unjudged as readonly string[];
  }

  get isVacuous(): boolean {
    return this.monitor.isVacuous === true;
  }

  get vacuous(): readonly string[] {
    return this.monitor.vacuous as readonly string[];
  }

  get reached(): number {
    return this.monitor.reached ?? 0;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const { guarded, monitor } = this;
    return safely(guarded, () => verdictOf(monitor.afterEvent(world, node)), guarded.id);
  }

  warningsSoFar(world: WorldView): readonly Warning[] {
    return warningsOfMonitor(this.monitor, world);
  }

  fork(): Monitor {
    const copy = this.safely(() => this.monitor.fork());
    return new GuardedMonitor(this.guarded, copy);
  }

  /** Wraps only the methods that exist, because the engine skips monitors that lack a method. */
  private wrapOptionalMethods(guarded: Monitor): void {
    const { monitor } = this;
    for (const name of ['afterClient', 'atStop', 'atEnd'] as const) {
      if (monitor[name] === undefined) continue;
      guarded[name] = (world) => this.safely(() => verdictOf(monitor[name]?.(world) ?? null));
    }
    if (monitor.isExcusedBy !== undefined) {
      guarded.isExcusedBy = (calm, world) => {
        // It reads the fields of its twin, which the wrapper does not have.
        const twin = calm instanceof GuardedMonitor ? calm.monitor : calm;
        return this.safely(() => monitor.isExcusedBy?.(twin, world) === true);
      };
    }
    if (monitor.overtimeUntil !== undefined) {
      guarded.overtimeUntil = (world) => this.safely(() => monitor.overtimeUntil?.(world) ?? 0);
    }
    if (monitor.tallied !== undefined) {
      guarded.tallied = (world) => this.safely(() => monitor.tallied?.(world) ?? []);
    }
    if (monitor.hash !== undefined) {
      guarded.hash = (place) => this.safely(() => monitor.hash?.(place) ?? 0);
    }
  }

  private safely<Result>(action: () => Result): Result {
    return safely(this.guarded, action);
  }
}

function safely<Result>(guarded: Guarded, action: () => Result, invariant?: string): Result {
  try {
    return guarded.isLimited ? limited(guarded, null, action) : action();
  } catch (error) {
    throw errorIn(guarded.module, guarded.what, error, invariant);
  }
}

/** Validates a finding, and drops the properties that a trace does not store. */
function verdictOf(found: Finding | null): Finding | null {
  if (found === null) return null;
  if (typeof found?.message !== 'string' || !Array.isArray(found.facts)) {
    throw new Error('expected it to return null or { message, facts }');
  }
  const { invariant, message, witness, happened, key, stack, others } = found;
  const { anomaly, operations, lacksHandler, endsRun } = found;
  const aliases = [found.aliases ?? []].flat().filter((one) => typeof one?.key === 'string');
  // Built-in checks of histories pass through here too. A user's `operations` may be anything.
  const isOfHistory = Array.isArray(anomaly?.mayBe) && operations !== undefined;
  const isDated =
    happened && [happened.event, happened.at].every((n) => Number.isInteger(n) && n >= 0);
  const facts = (found.facts as readonly Partial<Fact>[]).map(({ text, node, event }) => {
    if (typeof text !== 'string') throw new Error('it returned a fact without a text');
    return {
      text,
      ...(typeof node === 'string' ? { node } : {}),
      ...(Number.isInteger(event) ? { event: event as number } : {}),
    };
  });
  return {
    ...(typeof invariant === 'string' ? { invariant } : {}),
    message,
    facts,
    ...(witness === undefined ? {} : { witness }),
    ...(typeof key === 'string' && key !== '' && { key }),
    ...(aliases.length > 0 && { aliases }),
    ...(lacksHandler === true && { lacksHandler }),
    ...(endsRun === true && { endsRun }),
    ...(isOfHistory && { anomaly, operations }),
    ...(typeof stack === 'string' && { stack }),
    ...(Array.isArray(others) && {
      others: others.flatMap((other: Finding) => verdictOf(other) ?? []),
    }),
    ...(isDated && { happened }),
  };
}
