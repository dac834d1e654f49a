/**
 * A liveness invariant fails a test while a search keeps nodes down only if it has
 * `needsOnlyQuorum: true`. If it does not state that field, such a violation is a warning.
 */
import { isEventual, NODE_DOWN, noteAbandoned, runFact } from '../engine/index.ts';
import { warningsOfMonitor } from '../engine/index.ts';
import type { Finding, Invariant, Monitor, RunFact, Warning } from '../engine/index.ts';
import type { Watcher, World, WorldConfig, WorldView } from '../engine/index.ts';

export function needsAllNodes(invariant: Invariant): boolean {
  return isEventual(invariant) && invariant.needsOnlyQuorum !== true;
}

/** The invariants that get the warning. The rules of programs cannot state the field. */
export function unstatedIn({ invariants, hosts }: WorldConfig): Invariant[] {
  if (hosts !== undefined) return [];
  return invariants.filter((one) => isEventual(one) && one.needsOnlyQuorum === undefined);
}

/** From now on, the monitors that may need all nodes cannot fail the run. */
export function spareMonitorsOfAllNodes(world: World): void {
  const unstated = unstatedIn(world.config);
  world.watchers = world.watchers.map((watcher) => {
    const checked = invariantsOfMonitor(watcher.id, world.config.invariants);
    if (!checked.some(needsAllNodes)) return watcher;
    const ids = checked.map(({ id }) => id);
    const warned = checked.filter((one) => unstated.includes(one)).map(({ id }) => id);
    const setting = { ids, warned, stopsAt: world.config.stopsAtWarning };
    return { ...watcher, monitor: new Spared(setting, warned.length > 0 ? watcher.monitor : null) };
  });
}

/** Gives a run that has ended the warnings of its twin, in which nodes stayed down. */
export function adoptWarnings(world: World, twin: World): void {
  const adopted = twin.watchers.flatMap((watcher): Watcher[] => {
    if (!(watcher.monitor instanceof Spared)) return [];
    const warnings = warningsOfMonitor(watcher.monitor, twin);
    const monitor = new Spared({ ...watcher.monitor.setting, ids: [] }, null, warnings);
    return warnings.length === 0 ? [] : [{ ...watcher, monitor }];
  });
  world.watchers = [...world.watchers, ...adopted];
}

function invariantsOfMonitor(id: string, invariants: readonly Invariant[]): Invariant[] {
  const together = invariants.find((one) => one.id === id)?.together;
  return invariants.filter((one) => (together ? one.together === together : one.id === id));
}

interface Setting {
  /** All invariants of the monitor, and those of them that get the warning. */
  readonly ids: readonly string[];
  readonly warned: readonly string[];
  readonly stopsAt: string | undefined;
}

/** Turns a monitor's first finding into a warning. A run is no evidence once the monitor stops. */
class Spared implements Monitor {
  readonly atEnd?: (world: WorldView) => Finding | null;
  readonly setting: Setting;
  private monitor: Monitor | null;
  private warnings: readonly Warning[];

  constructor(setting: Setting, monitor: Monitor | null, warnings: readonly Warning[] = []) {
    this.setting = setting;
    this.monitor = monitor;
    this.warnings = warnings;
    // The engine treats a monitor with this method differently.
    if (monitor?.atEnd !== undefined) {
      this.atEnd = (world) => this.ask(world, (one) => one.atEnd?.(world));
    }
  }

  // The engine treats undefined as it treats an absent field.
  get judged(): boolean {
    return this.monitor?.judged as boolean;
  }

  get unjudged(): readonly string[] {
    return this.monitor === null ? this.setting.ids : (this.monitor.unjudged as readonly string[]);
  }

  get isVacuous(): boolean {
    return this.monitor?.isVacuous === true;
  }

  get vacuous(): readonly string[] {
    return this.monitor?.vacuous as readonly string[];
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    return this.ask(world, (one) => one.afterEvent(world, node));
  }

  afterClient(world: WorldView): Finding | null {
    return this.ask(world, (one) => one.afterClient?.(world));
  }

  atStop(world: WorldView): Finding | null {
    return this.ask(world, (one) => one.atStop?.(world));
  }

  warningsSoFar(): readonly Warning[] {
    return this.warnings;
  }

  tallied(): RunFact[] {
    return this.setting.warned
      .filter((invariant) => this.warnings.some(({ id }) => id === `${NODE_DOWN}: ${invariant}`))
      .map((invariant) =>
        runFact('check-outcome', { invariant, outcome: 'dropped', cause: 'node-down' }),
      );
  }

  fork(): Monitor {
    return new Spared(this.setting, this.monitor?.fork() ?? null, this.warnings);
  }

  private ask(
    world: WorldView,
    call: (one: Monitor) => Finding | null | undefined,
  ): Finding | null {
    if (this.monitor === null) return null;
    let finding: Finding | null;
    try {
      finding = call(this.monitor) ?? null;
    } catch (error) {
      // A monitor that expects all nodes may read the state of one that is down.
      noteAbandoned(world as World, 'bare-quorum', error, this.setting.warned[0]);
      this.monitor = null;
      return null;
    }
    if (finding === null) return null;
    this.monitor = null;
    const { ids, warned, stopsAt } = this.setting;
    const invariant = ids.find((id) => id === finding.invariant) ?? ids[0] ?? '';
    const isDown = world.nodes.some(({ status }) => status === 'down');
    if (!warned.includes(invariant)) return null;
    if (!isDown) {
      noteAbandoned(world as World, 'bare-quorum', finding.message, invariant);
      return null;
    }
    const id = `${NODE_DOWN}: ${invariant}`;
    // The run of this warning ends with the invariant's own violation, which a replay shows too.
    if (stopsAt === id || stopsAt === NODE_DOWN) return finding;
    this.warnings = [{ id, message: finding.message, facts: finding.facts }];
    return null;
  }
}
