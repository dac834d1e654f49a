/** The interface of search strategies, and the context that their runs share. */
import { LastingFaults, type Wish } from '../progress/index.ts';
import { Choices, finish, mix, mixString, run as runWorld, timed } from '../engine/index.ts';
import { NotSimulatedError, UnderSearch } from '../engine/index.ts';
import type { Director, RunResult, Strategy, Violation, World } from '../engine/index.ts';
import { combine, decidersOf, hasRandomLiars } from '../faults/index.ts';
import type { TimedFault } from '../faults/index.ts';
import { ScopedBounds } from './bounds.ts';
import { Rng } from './rng.ts';
import { setConditions } from './conditions.ts';
import type { Scope } from './scope.ts';

/**
 * Creates the initial world of a run. Equal seeds give equal worlds. Bounded-liveness monitors are
 * safe to include: they wait while `faultsPending`, and a search reports pending faults until it
 * has ended them.
 */
export type MakeWorld = (seed: string, strategy: Strategy, timeline?: RunTimeline) => World;

/** The faults that a search adds to a timed run, and how long that run lasts. */
export interface RunTimeline {
  readonly faults: readonly TimedFault[];
  readonly durationUs: number;
  /** See `WorldConfig`. */
  readonly checkedUntil?: Readonly<Record<string, number>>;
  /** The scenario's own timeline and random faults are left out. Such a run is never saved. */
  readonly isCalm?: boolean;
}

/** By error: the timed run that threw it, with the faults injected until then. */
export const runsOfErrors = new WeakMap<object, { worldSeed: string; timeline: RunTimeline }>();

export interface Played {
  readonly events: number;
  readonly violation: Violation | null;
  /** The world at the end. */
  readonly world: World;
  /** The seed that was passed to `makeWorld`. */
  readonly worldSeed: string;
  /** Set if the world seed and this timeline are enough to reproduce the run. */
  readonly timeline?: RunTimeline;
  /** A node that a later check of progress should leave dead. */
  readonly victim?: Wish['victim'];
  /** The steps in light worlds that have planned this run. */
  readonly lightSteps?: number;
}

/** Sees the world of a run before it begins. */
export type Watch = (world: World) => void;

export interface SearchStrategy {
  readonly name: string;
  /** The paper that it comes from, or a short description. */
  readonly source: string;
  /** Prepares the runs of one test. They pass nothing to each other. */
  begin(context: SearchContext): Runs;
}

export interface Runs {
  /** `number` is the seed of the run, and determines it. */
  run(number: number, watch?: Watch): Played;
  /** Like `run`, but yields regularly, so that a long run can be abandoned. */
  inSlices?(number: number, watch?: Watch): Generator<void, Played, void>;
}

/** The number of initial worlds, each with its own seed, that are cached for forking. */
const VARIANTS = 8;

/** The seed of a context whose runs depend on their run seeds alone. */
export const SHARED_SEED = 'run';
/** Every search has the same shared worlds, so one run in this many gets a new world. */
const FRESH_WORLDS = 8;

export const forever = Number.MAX_SAFE_INTEGER;

/** What all runs of a search share. It holds no state that one run could pass to another. */
export class SearchContext {
  readonly scope: Scope;
  readonly bounds: ScopedBounds;
  readonly choices: Choices;
  private readonly makeWorld: MakeWorld;
  private readonly seed: string;
  private readonly salt: number;
  private readonly pristine: (World | undefined)[] = [];
  private decisive = 0;
  /** Known at the latest once a world has been made. */
  private protocol: World['protocol'] | undefined;

  constructor(makeWorld: MakeWorld, scope: Scope, seed: string, protocol?: World['protocol']) {
    this.makeWorld = makeWorld;
    this.protocol = protocol;
    this.scope = scope;
    this.seed = seed;
    this.salt = mixString(0x736368, seed);
    this.bounds = new ScopedBounds(scope);
    this.choices = new Choices(this.bounds);
  }

  /** A 32-bit seed for the run's strategy. */
  seedOf(number: number): number {
    return finish(mix(this.salt, number));
  }

  /** The seed of the world in which an untimed run takes place. */
  worldSeedOf(number: number): string {
    const drawn = finish(mix(~this.salt, number)) >>> 0;
    const isFresh = this.seed === SHARED_SEED && (drawn >>> 16) % FRESH_WORLDS === 0;
    // The seed may choose the Byzantine nodes, and a few shared worlds would favour some.
    const isShared = !isFresh && !hasRandomLiars(this.shared(drawn % VARIANTS));
    return `${this.seed}/${isShared ? drawn % VARIANTS : drawn}`;
  }

  private shared(variant: number): World {
    return (this.pristine[variant] ??= this.make(`${this.seed}/${variant}`));
  }

  /** The seed of a timed run, which always gets a new world. */
  timedSeedOf(number: number): string {
    return this.seed === SHARED_SEED ? String(number) : `${this.seed}/run ${number}`;
  }

  /** Creates an initial world into which the search may inject faults. */
  make(worldSeed: string, strategy: Strategy = timed): World {
    const world = this.makeWorld(worldSeed, strategy);
    this.protocol = world.protocol;
    // A search also ends the faults of a schedule before it requires progress.
    const own = world.director instanceof LastingFaults ? null : world.director;
    world.director = new UnderSearch(own);
    return world;
  }

  /**
   * Plays a whole run as one step, where the protocol would otherwise supervise each event. A run
   * that is too long for one step is given up, and `playAgain` makes it event by event.
   */
  supervised<Result>(play: () => Result, playAgain: () => Result = play): Result {
    const { protocol } = this;
    // A run of programs is too long to be one step.
    if (protocol?.takeSteps === undefined || protocol.kernel !== undefined) return play();
    let played!: Result;
    let isGivenUp = false;
    const step = (): boolean => {
      played = play();
      return false;
    };
    try {
      protocol.takeSteps(step, () => {
        isGivenUp = true;
        throw new NotSimulatedError('the run is too long for one step');
      });
    } catch (error) {
      if (!isGivenUp) throw error;
    }
    return isGivenUp ? playAgain() : played;
  }

  /** A world that has this timeline; the search adds no faults to it. */
  withTimeline(worldSeed: string, timeline: RunTimeline): World {
    return this.makeWorld(worldSeed, timed, timeline);
  }

  /** Forks the run's initial world, which is cheaper than creating it. */
  copy(number: number, strategy: Strategy): World {
    const worldSeed = this.worldSeedOf(number);
    const variant = Number(worldSeed.slice(this.seed.length + 1));
    if (variant >= VARIANTS) return this.make(worldSeed).fork(strategy);
    return this.shared(variant).fork(strategy);
  }

  /**
   * The size of a quorum, at least a majority. If some nodes have no vote, not every set of this
   * size is a quorum.
   */
  get quorum(): number {
    if (this.decisive > 0) return this.decisive;
    const world = this.copy(0, timed);
    const decides = decidersOf(world);
    const nodes = world.nodes.map(({ index }) => index);
    let size = (nodes.length >> 1) + 1;
    while (size < nodes.length && !decides(nodes.slice(0, size))) size++;
    this.decisive = size;
    return size;
  }

  /** Runs an untimed strategy to the horizon, of which `done` events have already happened. */
  play(world: World, done = 0): RunResult {
    const maxEvents = this.scope.horizon - done;
    return runWorld(world, { untilUs: forever, maxEvents }, this.choices);
  }
}

/** Ends run `number`, which has had `events` events, with the end-of-run checks. */
export function finishRun(
  context: SearchContext,
  number: number,
  world: World,
  events: number,
): Played {
  const violation = world.violation ?? world.finish();
  return { events, violation, world, worldSeed: context.worldSeedOf(number) };
}

/** Runs in which an untimed `Strategy` picks each event, up to the horizon. */
export function untimedRuns(
  context: SearchContext,
  create: (seed: number) => Strategy,
  end: (...ended: [...Parameters<typeof finishRun>, watch?: Watch]) => Played = finishRun,
): Runs {
  return {
    run(number, watch) {
      const seed = context.seedOf(number);
      const world = context.copy(number, create(seed));
      watch?.(world);
      setConditions(world, new Rng(~seed), context.scope);
      const { events } = context.play(world);
      return end(context, number, world, events, watch);
    },
  };
}

/** Combines a world's own director with a plan that knows when its faults are over. */
export function withPlan(own: Director | null, plan: Director): Director {
  return own === null ? plan : combine(own, plan);
}
