/** The scenario under examination, and the runs that are made of it. */
import { assert, type PrefixFailure } from '../../engine/index.ts';
import {
  chosenIds,
  factsOf,
  prepare,
  timelineEntry,
  workloadConfig,
} from '../../scenario/index.ts';
import type { Catalogue, Prepared, ProtocolEntry, Scenario } from '../../scenario/index.ts';
import { measure, type Measured } from '../rehearsal/measure.ts';
import type { Fault } from '../trial.ts';
import { Watch } from './watch.ts';

export interface Examined {
  readonly scenario: Scenario;
  readonly seed: string;
  readonly measured: Measured;
  readonly watch: Watch;
  /** Steps of the schedule that could not be performed. */
  readonly missed: readonly PrefixFailure[];
  /** The invariant that is violated; null: none is. */
  readonly violated: string | null;
  /** How many invariants were put to the test and held. */
  readonly held: number;
  /** It came to its end: what did not happen in it does not happen. */
  readonly isComplete: boolean;
}

/** When a fault that is added begins and ends, and the run ends; milliseconds. */
export interface Course {
  readonly from: number;
  readonly to: number;
  readonly end: number;
}

/** Some errors make a cluster talk without end; what so many events do not show is unknown. */
const MOST_EVENTS = 40_000;

/** The schedule of the scenario asks for something that cannot be done: nothing can be examined. */
export class ImpossibleStep extends Error {
  readonly step: number;

  constructor({ step, reason }: PrefixFailure) {
    super(reason);
    this.step = step;
  }
}

export class Patient {
  readonly scenario: Scenario;
  readonly entry: ProtocolEntry;
  readonly catalogue: Catalogue;
  readonly seed: string;
  readonly course: Course;
  /** Events of all runs so far: what an examination has cost, the same on every machine. */
  spent = 0;
  private ownRun: Examined | null = null;

  constructor(scenario: Scenario, catalogue: Catalogue, seed: string) {
    const entry = catalogue.protocols.get(scenario.protocol);
    assert(entry !== undefined, 'a scenario that can be used names a protocol that there is');
    this.scenario = scenario;
    this.entry = entry;
    this.catalogue = catalogue;
    this.seed = seed;
    const unit = unitMs(scenario);
    this.course = { from: 6 * unit, to: 14 * unit, end: 24 * unit };
  }

  /** The scenario as it is. Throws when its schedule cannot be performed. */
  get own(): Examined {
    if (this.ownRun !== null) return this.ownRun;
    const own = this.perform(this.scenario, this.seed, true);
    const [first] = own.missed;
    if (first !== undefined) throw new ImpossibleStep(first);
    this.ownRun = own;
    return own;
  }

  /** The scenario's network without partitions by chance and without liars. */
  get calmNetwork(): Scenario['network_assumptions'] {
    return { ...this.scenario.network_assumptions, partition_probability: 0, byzantine: false };
  }

  /** Whether this protocol has clients, so that somebody can be served. */
  get hasClients(): boolean {
    return this.entry.create([]).client !== undefined || this.catalogue.defaultClient !== null;
  }

  /**
   * The same protocol, cluster, options and mutants, with other faults: each begins at `from` and
   * ends at `to`. Neither the scenario's script nor its own faults happen.
   */
  variant(
    faults: readonly (Fault & { readonly for?: string })[],
    change: Partial<Scenario> = {},
  ): Scenario {
    const { initial: _initial, random_faults: _random, ...rest } = this.scenario;
    const { from, to, end } = this.course;
    const clients = this.hasClients ? (rest.workload ?? someClients) : rest.workload;
    return {
      ...rest,
      ...(clients === undefined ? {} : { workload: { ...clients, clients: clientCount(clients) } }),
      network_assumptions: this.calmNetwork,
      schedule: [],
      after_schedule: 'continue',
      duration: 1000 * end,
      max_events: MOST_EVENTS,
      faults: faults.map((fault) =>
        timelineEntry.parse({ at: `${from}ms`, for: `${to - from}ms`, ...fault }),
      ),
      ...change,
    };
  }

  /** What a run of this scenario is held to. */
  invariantsOf(scenario: Scenario): readonly string[] {
    const entry = this.catalogue.protocols.get(scenario.protocol) ?? this.entry;
    return chosenIds(scenario, entry, this.catalogue);
  }

  /** Runs another scenario. A step that has become impossible is left out. */
  run(scenario: Scenario, seed = this.seed): Examined {
    const own = 2 * (this.ownRun?.measured.events ?? 0);
    const most = Math.min(scenario.max_events, Math.max(MOST_EVENTS, own));
    return this.perform({ ...scenario, max_events: most }, seed, false);
  }

  private perform(scenario: Scenario, seed: string, isStrict: boolean): Examined {
    const watch = new Watch();
    const missed: PrefixFailure[] = [];
    const prepared = prepare(scenario, { seed, catalogue: this.catalogue });
    const measured = measure(noting(prepared, missed, isStrict), [watch]);
    this.spent += measured.events;
    const violated = measured.verdicts.find(({ outcome }) => outcome === 'violated')?.id ?? null;
    const held = measured.verdicts.filter(({ outcome }) => outcome === 'holds').length;
    const isComplete = measured.events < scenario.max_events;
    return { scenario, seed, measured, watch, missed, violated, held, isComplete };
  }
}

/** The same script; it notes what cannot be performed, and goes on unless it is strict. */
function noting(prepared: Prepared, missed: PrefixFailure[], isStrict: boolean): Prepared {
  const prefix = prepared.prefix.map((perform, step): Prepared['prefix'][number] => (world) => {
    const reason = perform(world);
    if (reason !== null) missed.push({ step, reason });
    return isStrict ? reason : null;
  });
  return { ...prepared, prefix };
}

const someClients = workloadConfig.parse({});

/** So many that one of them is with whoever should not serve any more. */
function clientCount({ clients }: { readonly clients: number }): number {
  return Math.max(5, clients);
}

/** A time in which the protocol notices a failure: from its options, else from the latency. */
function unitMs(scenario: Scenario): number {
  const { latencyMs, syncMs } = factsOf(scenario);
  const written = Object.entries(scenario.options)
    .filter(([name]) => /timeout_ms$|view_change_ms$/.test(name))
    .flatMap(([, value]) => (Array.isArray(value) ? value : [value]))
    .filter((value): value is number => typeof value === 'number');
  return Math.ceil(Math.max(150, 10 * (latencyMs + syncMs), ...written));
}

/** The same, with no more events than it takes to see whether it goes as far as this one did. */
export function asFarAs(scenario: Scenario, { measured }: Examined): Scenario {
  return { ...scenario, max_events: Math.min(scenario.max_events, 2 * measured.events + 1000) };
}

/** The same scenario, held to these invariants and to no others. */
export function heldTo(scenario: Scenario, invariants: readonly string[]): Scenario {
  const { consistency_requirement: _, ...rest } = scenario;
  return { ...rest, invariants: [...invariants] };
}

/** How a run went, in words. */
export function outcomeOf({ measured, held, isComplete }: Examined): string {
  if (measured.violation !== null) return measured.violation;
  if (held === 0) return 'no invariant was put to the test';
  const end = isComplete ? '' : `, as far as ${measured.events} events show`;
  return held === 1 ? `the only invariant held${end}` : `all ${held} invariants held${end}`;
}

/** The same without the sentence of the violation, where another answer has it. */
export function endOf(run: Examined): string {
  return run.violated === null ? outcomeOf(run) : `${run.violated} is violated`;
}
