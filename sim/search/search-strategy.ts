/** The arms of a search: each is a way to spend one numbered run. */
import { Choices, finish, mix, mixString, run as runWorld, timed } from '../engine/index.ts';
import type { Director, RunResult, Strategy, Violation, World } from '../engine/index.ts';
import { combine, decidersOf, type TimedFault } from '../faults/index.ts';
import { ScopedBounds } from './bounds.ts';
import { Rng } from './rng.ts';
import { driftClocks } from './clocks.ts';
import type { Scope } from './scope.ts';

/**
 * Makes the world of a run before its first event: for equal seeds equal worlds. Its monitors may
 * include bounded liveness: they do not count while `faultsPending`, and a search says that faults
 * are pending until it has ended them.
 */
export type MakeWorld = (seed: string, strategy: Strategy, timeline?: RunTimeline) => World;

/** The faults that a search adds to a timed run, and how long that run lasts. */
export interface RunTimeline {
  readonly faults: readonly TimedFault[];
  readonly durationUs: number;
}

/** The timed run in which an error was thrown, with the faults that it had until then. */
export const runsOfErrors = new WeakMap<object, { worldSeed: string; timeline: RunTimeline }>();

export interface Played {
  readonly events: number;
  readonly violation: Violation | null;
  /** The world at the end. */
  readonly world: World;
  /** What `makeWorld` was given. */
  readonly worldSeed: string;
  /** The choices from the first event on, for runs that began in a copy of another run's world. */
  readonly tape?: readonly number[];
  /** After so many events all faults ended, and time alone went on; absent: as the plan says. */
  readonly faultFreeFrom?: number;
  /** @deprecated The same as `faultFreeFrom`. */
  readonly peaceFrom?: number;
  /** Set when the world seed and this timeline alone give the same run. */
  readonly timeline?: RunTimeline;
}

/** Sets `faultFreeFrom` and its released alias. */
export function faultFreeAfter(events: number): Pick<Played, 'faultFreeFrom' | 'peaceFrom'> {
  return { faultFreeFrom: events, peaceFrom: events };
}

/** Sees the world of a run before it begins. */
export type Watch = (world: World) => void;

export interface SearchStrategy {
  readonly name: string;
  /** Paper, or what it is. */
  readonly source: string;
  /** For a block of runs, which may learn from one another in the order of their numbers. */
  begin(context: SearchContext): Runs;
}

export interface Runs {
  /** Equal numbers mean equal runs, after equal runs before it in the block. */
  run(number: number, watch?: Watch): Played;
  /** The same for runs that may be long: it yields now and then, so that it can be abandoned. */
  inSlices?(number: number, watch?: Watch): Generator<void, Played, void>;
}

/** So many worlds with different draws stand ready to be copied. */
const VARIANTS = 8;

/** The seed of a context whose runs depend on their run seeds alone. */
export const SHARED_SEED = 'run';
/** Every search has the same shared worlds, so one run in this many gets a new world. */
const FRESH_WORLDS = 8;

export const forever = Number.MAX_SAFE_INTEGER;

/** What all runs of a search share. Holds nothing that one run could leave to another. */
export class SearchContext {
  readonly scope: Scope;
  readonly bounds: ScopedBounds;
  readonly choices: Choices;
  private readonly makeWorld: MakeWorld;
  private readonly seed: string;
  private readonly salt: number;
  private readonly pristine: (World | undefined)[] = [];
  private decisive = 0;

  constructor(makeWorld: MakeWorld, scope: Scope, seed: string) {
    this.makeWorld = makeWorld;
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
    return `${this.seed}/${isFresh ? drawn : drawn % VARIANTS}`;
  }

  /** A world of its own for a timed run. */
  timedSeedOf(number: number): string {
    return this.seed === SHARED_SEED ? String(number) : `${this.seed}/run ${number}`;
  }

  /** A world of this seed, under search, before its first event. */
  make(worldSeed: string, strategy: Strategy = timed): World {
    const world = this.makeWorld(worldSeed, strategy);
    world.director = new UnderSearch(world.director);
    return world;
  }

  /** A world that has this timeline; the search adds no faults to it. */
  withTimeline(worldSeed: string, timeline: RunTimeline): World {
    return this.makeWorld(worldSeed, timed, timeline);
  }

  /** A copy of the run's world before its first event: cheaper than making one. */
  copy(number: number, strategy: Strategy): World {
    const worldSeed = this.worldSeedOf(number);
    const variant = Number(worldSeed.slice(this.seed.length + 1));
    if (variant >= VARIANTS) return this.make(worldSeed).fork(strategy);
    const world = (this.pristine[variant] ??= this.make(worldSeed));
    return world.fork(strategy);
  }

  /**
   * So many nodes, a majority at least, can decide without the others. Where some have no vote, not
   * any so many.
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

  /** Lets an untimed strategy run to the horizon, `done` events of which have happened. */
  play(world: World, done = 0): RunResult {
    const maxEvents = this.scope.horizon - done;
    return runWorld(world, { untilUs: forever, maxEvents }, this.choices);
  }
}

/** An arm whose runs know nothing of one another, each from the beginning to the horizon. */
export function untimedStrategy(
  name: string,
  source: string,
  create: (seed: number, context: SearchContext) => Strategy,
): SearchStrategy {
  return {
    name,
    source,
    begin: (context) => ({
      run(number, watch) {
        const seed = context.seedOf(number);
        const strategy = create(seed, context);
        const world = context.copy(number, strategy);
        watch?.(world);
        driftClocks(world, new Rng(~seed), context.scope.faults);
        const { events } = context.play(world);
        if (world.violation === null) world.finish();
        const { violation } = world;
        return { events, violation, world, worldSeed: context.worldSeedOf(number) };
      },
    }),
  };
}

/** Faults may come at any time, until the search declares them over. */
export class UnderSearch implements Director {
  isOver = false;
  private readonly inner: Director | null;

  /** The world's own director goes on directing. */
  constructor(inner: Director | null) {
    this.inner = inner;
  }

  get pending(): number {
    return (this.inner?.pending ?? 0) + (this.isOver ? 0 : 1);
  }

  /** A director that knows itself when its faults are over, beside the world's own. */
  replacedBy(plan: Director): Director {
    return this.inner === null ? plan : combine(this.inner, plan);
  }

  /** The world has begun already. */
  begin(): void {}

  afterEvent(world: World, actor: number): void {
    this.inner?.afterEvent(world, actor);
  }

  hash(): number {
    return mix(this.inner?.hash() ?? 0, this.isOver ? 1 : 0);
  }

  fork(): UnderSearch {
    const copy = new UnderSearch(this.inner?.fork() ?? null);
    copy.isOver = this.isOver;
    return copy;
  }
}
