/**
 * Performs numbered runs until one violates an invariant or the budget is spent. A run depends only
 * on its seed, so the lowest failing run is the same for any number of workers.
 */
import { assert, workOf, type Violation, type World, unlessKnown } from '../engine/index.ts';
import type { Step } from '../trace/index.ts';
import { abstractState } from './abstract.ts';
import { refuseMemory } from './rule-memory.ts';
import { SearchContext, SHARED_SEED } from './search-strategy.ts';
import type { SearchStrategy, MakeWorld, Played, RunTimeline } from './search-strategy.ts';
import { strategyOf, type Portfolio } from './portfolio.ts';
import { defaultProbes, type Probe } from './probes.ts';
import type { Scope } from './scope.ts';
import { SHAPE_CYCLE } from './shapes.ts';
import { StepNotes } from './record.ts';
import { Runner } from './runner.ts';

/** The runs that a thread takes at a time, and after which a search reports its progress. */
export const BATCH = 1024;

/** What `explore` searches, and with which strategies. */
export interface Search {
  readonly makeWorld: MakeWorld;
  /** The protocol of the worlds. Without it, the first run is supervised event by event. */
  readonly protocol?: World['protocol'];
  readonly scope: Scope;
  readonly portfolio: Portfolio;
  readonly seed: string;
  readonly probes?: readonly Probe[];
  /** Hashes the final state of a run, to count distinct ones. Default: `abstractState`. */
  readonly stateOf?: (world: World) => number;
  /** Adds what happened in a run to the counts of its batch. */
  readonly count?: (world: World, tally: Record<string, number>) => void;
  /** The seed of the run with this number. If given, a run depends on nothing else. */
  readonly runSeedOf?: (number: number) => number;
  /** A batch ends after this much work, but not before it has had a run of each shape. */
  readonly batchWork?: number;
  /** Whether the search goes on without a run that has thrown this error. Default: it throws. */
  readonly skipsRun?: (error: unknown, run: number) => boolean;
  /** Makes further runs after one that has passed. Their events and failure count as that run's. */
  readonly afterPass?: (passed: NumberedRun) => Pick<Exploration, 'events' | 'found'> | null;
}

interface NumberedRun {
  readonly run: number;
  readonly runSeed: number;
  readonly strategy: SearchStrategy;
  readonly played: Played;
}

/** The statistics of one strategy. */
export interface Account {
  runs: number;
  events: number;
  /** Runs that violated an invariant. */
  hits: number;
}

/** A run that violates an invariant. */
export interface Found {
  readonly run: number;
  /** The runs made up to this one, if the search has skipped numbers. Default: `run + 1`. */
  readonly runsMade?: number;
  readonly strategy: string;
  /** The run passed, and this is an attack from a wrong step of it. */
  readonly isAimed?: true;
  /** The seed that was passed to `makeWorld`, to recreate the world for a replay. */
  readonly worldSeed: string;
  readonly violation: Violation;
  /** Its events by name. `followSteps` reproduces the run in a fresh world. */
  readonly steps: readonly Step[];
  /** The violation was detected only by an end-of-run check. */
  readonly atEnd: boolean;
  /** Set if the world seed and this timeline are enough to reproduce the run. */
  readonly timeline?: RunTimeline;
}

/** The result of `explore`: the work done, and the failure if one was found. */
export interface Exploration {
  readonly runs: number;
  readonly events: number;
  /** The cost of the runs, in events of a protocol. */
  readonly work?: number;
  readonly strategies: ReadonlyMap<string, Account>;
  /** Distinct abstract states in which runs ended. */
  readonly states: ReadonlySet<number>;
  /** For each of `states`: the number of the first run that ended in it. */
  readonly firstRuns?: ReadonlyMap<number, number>;
  /** By probe id: the number of runs at whose end it held. */
  readonly probes: ReadonlyMap<string, number>;
  /** What `Search.count` counted. */
  readonly tally?: Readonly<Record<string, number>>;
  readonly found: Found | null;
}

/** When `explore` stops. Give at least one limit. `events` is checked at the end of each batch. */
export interface Budget {
  readonly runs?: number;
  readonly events?: number;
}

export interface Progress {
  readonly runs: number;
  readonly events: number;
  readonly states: number;
}

/** Called after each run. Returns whether its violation, if any, should end the search. */
export type IsWanted = (
  run: number,
  violation: Violation | null,
  timeline?: RunTimeline,
) => boolean;

/** Performs the runs [from, to), and stops at a wanted failure. */
export function exploreBatch(
  search: Search,
  from: number,
  to: number,
  isWanted?: IsWanted,
): Exploration {
  return new Batches(search).explore(from, to, isWanted);
}

/** Yields between runs, and receives whether to continue. */
type Running = Generator<void, Exploration, boolean>;

/** A batch may be a single run, which must not pay for new initial worlds. */
const batchesOf = new WeakMap<Search, Batches>();

/** An interruptible `exploreBatch`, for callers that handle signals or have a time limit. */
export function runBatch(search: Search, from: number, to: number, isWanted?: IsWanted): Running {
  const batches = batchesOf.get(search) ?? new Batches(search);
  batchesOf.set(search, batches);
  return batches.play(from, to, isWanted);
}

/** Runs batches in order until a run fails or the budget is spent. */
export function explore(
  search: Search,
  budget: Budget,
  onProgress?: (progress: Progress) => boolean | void,
): Exploration {
  const { runs = Infinity, events = Infinity } = budget;
  assert(Math.min(runs, events) < Infinity, 'a search has a budget');
  const batches = new Batches(search);
  let all = nothing();
  while (all.found === null && all.runs < runs && all.events < events) {
    const next = batches.explore(all.runs, Math.min(all.runs + BATCH, runs));
    all = merge(all, next);
    const progress = { runs: all.runs, events: all.events, states: all.states.size };
    if (onProgress?.(progress) === false) break;
  }
  return all;
}

/** Merges two parts of one search. The failing run with the lower number wins. */
export function merge(one: Exploration, other: Exploration): Exploration {
  const strategies = new Map([...one.strategies].map(([name, account]) => [name, { ...account }]));
  for (const [name, { runs, events, hits }] of other.strategies) {
    const account = accountOf(strategies, name);
    account.runs += runs;
    account.events += events;
    account.hits += hits;
  }
  const probes = new Map(one.probes);
  for (const [id, count] of other.probes) probes.set(id, (probes.get(id) ?? 0) + count);
  const tally = { ...one.tally };
  for (const [name, n] of Object.entries(other.tally ?? {})) tally[name] = (tally[name] ?? 0) + n;
  const firstRuns = new Map(one.firstRuns);
  for (const [state, run] of other.firstRuns ?? []) {
    firstRuns.set(state, Math.min(run, firstRuns.get(state) ?? run));
  }
  const isFirst = other.found === null || (one.found?.run ?? Infinity) < other.found.run;
  return {
    runs: one.runs + other.runs,
    events: one.events + other.events,
    work: (one.work ?? 0) + (other.work ?? 0),
    strategies,
    states: new Set([...one.states, ...other.states]),
    firstRuns,
    probes,
    tally,
    found: isFirst ? one.found : other.found,
  };
}

/** A fresh initial world in which the steps of a found run can be replayed. */
export function worldOf({ makeWorld, scope, seed }: Search, { worldSeed }: Found): World {
  return new SearchContext(makeWorld, scope, seed).make(worldSeed);
}

function nothing(): Exploration {
  const [strategies, states, probes] = [new Map(), new Set<number>(), new Map()];
  return { runs: 0, events: 0, strategies, states, probes, found: null };
}

function accountOf(strategies: Map<string, Account>, name: string): Account {
  let account = strategies.get(name);
  if (account === undefined) {
    account = { runs: 0, events: 0, hits: 0 };
    strategies.set(name, account);
  }
  return account;
}

/** Runs batches. Only the cached initial worlds carry over from one to the next. */
class Batches {
  private readonly search: Search;
  private readonly seed: string;
  private runner: Runner;
  private readonly probes: readonly Probe[];

  constructor(search: Search) {
    this.search = search;
    this.seed = search.runSeedOf === undefined ? search.seed : SHARED_SEED;
    this.runner = new Runner(search, this.seed);
    this.probes = search.probes ?? defaultProbes;
  }

  explore(from: number, to: number, isWanted?: IsWanted): Exploration {
    const runs = this.play(from, to, isWanted);
    for (;;) {
      const { done, value } = runs.next(true);
      if (done === true) return value;
    }
  }

  *play(from: number, to: number, isWanted: IsWanted = () => true): Running {
    const strategies = new Map<string, Account>();
    const firstRuns = new Map<number, number>();
    const probes = new Map(this.probes.map(({ id }) => [id, 0]));
    const tally: Record<string, number> = {};
    const { batchWork = Infinity } = this.search;
    let events = 0;
    let work = 0;
    let number = from;
    let found: Found | null = null;
    for (; number < to && found === null; number++) {
      if (work >= batchWork && number - from >= SHAPE_CYCLE) break;
      if (number > from && !(yield)) break;
      const runSeed = this.search.runSeedOf?.(number) ?? number;
      const strategy = strategyOf(this.search.portfolio, runSeed, this.seed);
      let outcome: Played | null;
      try {
        outcome = yield* untilStopped(this.runner.inSlices(strategy, runSeed));
        if (outcome === null) break;
      } catch (error) {
        if (this.search.skipsRun?.(error, number) !== true) throw error;
        // The strategy has stopped halfway, and the initial worlds may hold the run's memory.
        this.runner = new Runner(this.search, this.seed);
        continue;
      }
      const numbered = { run: number, runSeed, strategy, played: outcome };
      const further = outcome.violation === null ? this.search.afterPass?.(numbered) : null;
      const eventsOfRun = outcome.events + (further?.events ?? 0);
      const account = accountOf(strategies, strategy.name);
      account.runs++;
      account.events += eventsOfRun;
      events += eventsOfRun;
      work += workIn(outcome);
      const ended = further?.found ?? outcome;
      const violation = unlessKnown(ended.violation);
      const isLast = isWanted(number, violation, ended.timeline);
      if (violation !== null) {
        account.hits++;
        if (isLast) found = further?.found ?? recordRun(this.runner, numbered, violation);
      }
      const state = (this.search.stateOf ?? abstractState)(outcome.world);
      if (!firstRuns.has(state)) firstRuns.set(state, number);
      this.search.count?.(outcome.world, tally);
      for (const probe of this.probes) {
        const { id } = probe;
        if (probe.holds(outcome.world)) probes.set(id, (probes.get(id) ?? 0) + 1);
      }
    }
    const states = new Set(firstRuns.keys());
    const runs = number - from;
    return { runs, events, work, strategies, states, firstRuns, probes, tally, found };
  }
}

/** Repeats the failing run and records the names of its events. */
export function recordRun(
  runner: Runner,
  { run, runSeed, strategy, played }: NumberedRun,
  violation: Violation,
): Found {
  const { notes, played: repeated } = runner.noted(strategy, runSeed, () => new StepNotes());
  const again = repeated.violation;
  if (again?.message !== violation.message) refuseMemory(played.world, [violation, again]);
  assert(again?.message === violation.message, 'a run fails the same when it is recorded');
  const { worldSeed, timeline } = played;
  const found = { run, strategy: strategy.name, worldSeed, violation, steps: notes.steps };
  return { ...found, atEnd: notes.isOver, ...(timeline && { timeline }) };
}

/** An event of the engine costs about as much as this many steps of a light world. */
const LIGHT_STEPS_PER_EVENT = 4;

/** A run may have played several worlds, or part of one. All its events cost as in the last. */
function workIn({ events, world, lightSteps = 0 }: Played): number {
  const inEngine = (Math.max(1, events) * workOf(world)) / Math.max(1, world.counters.events);
  return Math.ceil(inEngine + lightSteps / LIGHT_STEPS_PER_EVENT);
}

/** Null when the caller ends a long run early. */
function* untilStopped(slices: Generator<void, Played>): Generator<void, Played | null, boolean> {
  for (;;) {
    const { done, value } = slices.next();
    if (done === true) return value;
    if (!(yield)) return null;
  }
}
