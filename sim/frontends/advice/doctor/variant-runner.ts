/** Runs the scenario under diagnosis, and variants of it. */
import { assert, type PrefixFailure } from '../../../engine/index.ts';
import {
  chosenIds,
  factsOf,
  prepare,
  timelineEntry,
  workloadConfig,
} from '../../../scenario/index.ts';
import type { Catalogue, Prepared, ProtocolEntry, Scenario } from '../../../scenario/index.ts';
import { measure, type Measured } from '../simulation/measure.ts';
import type { Fault } from '../../../advisor/index.ts';
import { RunMonitor } from './run-monitor.ts';

export interface VariantRun {
  readonly scenario: Scenario;
  readonly seed: string;
  readonly measured: Measured;
  readonly monitor: RunMonitor;
  /** Steps of the schedule that could not be performed. */
  readonly missed: readonly PrefixFailure[];
  /** The id of the violated invariant, or null. */
  readonly violated: string | null;
  /** The number of invariants that were exercised and held. */
  readonly held: number;
  /** False if the event limit ended the run early. */
  readonly isComplete: boolean;
}

/** When an added fault starts and ends, and when the run ends, in milliseconds. */
export interface FaultWindow {
  readonly from: number;
  readonly to: number;
  readonly end: number;
}

/** Limits each variant, because some bugs make a cluster send messages forever. */
const MAX_EVENTS = 40_000;

/** A step of the scenario's schedule cannot be performed, so no check can run. */
export class ImpossibleStep extends Error {
  readonly step: number;

  constructor({ step, reason }: PrefixFailure) {
    super(reason);
    this.step = step;
  }
}

export class VariantRunner {
  readonly scenario: Scenario;
  readonly entry: ProtocolEntry;
  readonly catalogue: Catalogue;
  readonly seed: string;
  readonly faultWindow: FaultWindow;
  /** The number of events in all runs so far. Budgets use it because it is deterministic. */
  spent = 0;
  private originalRun: VariantRun | null = null;

  constructor(scenario: Scenario, catalogue: Catalogue, seed: string) {
    const entry = catalogue.protocols.get(scenario.protocol);
    assert(entry !== undefined, 'a valid scenario names a known protocol');
    this.scenario = scenario;
    this.entry = entry;
    this.catalogue = catalogue;
    this.seed = seed;
    const unit = unitMs(scenario);
    this.faultWindow = { from: 6 * unit, to: 14 * unit, end: 24 * unit };
  }

  /** The run of the unchanged scenario. Throws if its schedule cannot be performed. */
  get original(): VariantRun {
    if (this.originalRun !== null) return this.originalRun;
    const original = this.perform(this.scenario, this.seed, true);
    const [first] = original.missed;
    if (first !== undefined) throw new ImpossibleStep(first);
    this.originalRun = original;
    return original;
  }

  /** The scenario's network without random partitions and Byzantine nodes. */
  get faultFreeNetwork(): Scenario['network_assumptions'] {
    return { ...this.scenario.network_assumptions, partition_probability: 0, byzantine: false };
  }

  get hasClients(): boolean {
    return this.entry.create([]).client !== undefined || this.catalogue.defaultClient !== null;
  }

  /**
   * Returns the scenario with `faults` in place of its own faults, schedule and initial state. Each
   * fault lasts from `faultWindow.from` to `faultWindow.to`.
   */
  variant(
    faults: readonly (Fault & { readonly for?: string })[],
    change: Partial<Scenario> = {},
  ): Scenario {
    const { initial: _initial, random_faults: _random, ...rest } = this.scenario;
    const { from, to, end } = this.faultWindow;
    const clients = this.hasClients ? (rest.workload ?? someClients) : rest.workload;
    return {
      ...rest,
      ...(clients === undefined ? {} : { workload: { ...clients, clients: clientCount(clients) } }),
      network_assumptions: this.faultFreeNetwork,
      schedule: [],
      after_schedule: 'continue',
      duration: 1000 * end,
      max_events: MAX_EVENTS,
      faults: faults.map((fault) =>
        timelineEntry.parse({ at: `${from}ms`, for: `${to - from}ms`, ...fault }),
      ),
      ...change,
    };
  }

  /** Returns the scenario with only these invariants. */
  withInvariants(scenario: Scenario, invariants: readonly string[]): Scenario {
    const { consistency_requirement: _, skip: _skip, ...rest } = scenario;
    const named = { ...rest, invariants: [...invariants] };
    return { ...named, skip: this.invariantsOf(named).filter((id) => !invariants.includes(id)) };
  }

  /** The ids of the invariants that a run of `scenario` checks. */
  invariantsOf(scenario: Scenario): readonly string[] {
    const entry = this.catalogue.protocols.get(scenario.protocol) ?? this.entry;
    return chosenIds(scenario, entry, this.catalogue);
  }

  /** Runs a variant. Schedule steps that have become impossible are skipped. */
  run(scenario: Scenario, seed = this.seed): VariantRun {
    const original = 2 * (this.originalRun?.measured.events ?? 0);
    const most = Math.min(scenario.max_events, Math.max(MAX_EVENTS, original));
    return this.perform({ ...scenario, max_events: most }, seed, false);
  }

  private perform(scenario: Scenario, seed: string, isStrict: boolean): VariantRun {
    const monitor = new RunMonitor();
    const missed: PrefixFailure[] = [];
    const prepared = prepare(scenario, { seed, catalogue: this.catalogue });
    const measured = measure(recordingMissedSteps(prepared, missed, isStrict), [monitor]);
    this.spent += measured.events;
    const violated = measured.verdicts.find(({ outcome }) => outcome === 'violated')?.id ?? null;
    const held = measured.verdicts.filter(({ outcome }) => outcome === 'holds').length;
    const isComplete = measured.events < scenario.max_events;
    return { scenario, seed, measured, monitor, missed, violated, held, isComplete };
  }
}

/** Records impossible schedule steps in `missed`. They end the run only if `isStrict`. */
function recordingMissedSteps(
  prepared: Prepared,
  missed: PrefixFailure[],
  isStrict: boolean,
): Prepared {
  const prefix = prepared.prefix.map((perform, step): Prepared['prefix'][number] => (world) => {
    const reason = perform(world);
    if (reason !== null) missed.push({ step, reason });
    return isStrict ? reason : null;
  });
  return { ...prepared, prefix };
}

const someClients = workloadConfig.parse({});

/** Enough clients that one is likely to be connected to a stale leader. */
function clientCount({ clients }: { readonly clients: number }): number {
  return Math.max(5, clients);
}

/** Estimates the failure detection time from the protocol's timeouts and the latency. */
function unitMs(scenario: Scenario): number {
  const { latencyMs, syncMs } = factsOf(scenario);
  const written = Object.entries(scenario.options)
    .filter(([name]) => /timeout_ms$|view_change_ms$/.test(name))
    .flatMap(([, value]) => (Array.isArray(value) ? value : [value]))
    .filter((value): value is number => typeof value === 'number');
  return Math.ceil(Math.max(150, 10 * (latencyMs + syncMs), ...written));
}

/** Limits the events to about twice those of an earlier run, enough to reproduce its violation. */
export function withEventLimitOf(scenario: Scenario, { measured }: VariantRun): Scenario {
  return { ...scenario, max_events: Math.min(scenario.max_events, 2 * measured.events + 1000) };
}

/** Describes the result of a run. */
export function describeOutcome({ measured, held, isComplete }: VariantRun): string {
  if (measured.violation !== null) return measured.violation;
  if (held === 0) return 'no invariant was exercised';
  const end = isComplete ? '' : `, but the run was stopped after ${measured.events} events`;
  return held === 1 ? `the only invariant held${end}` : `all ${held} invariants held${end}`;
}

/** Like `describeOutcome`, but omits the violation's message, which another finding prints. */
export function summarizeOutcome(run: VariantRun): string {
  return run.violated === null ? describeOutcome(run) : `${run.violated} is violated`;
}
