/** What `timelines`, `aimed` and `paced` share: runs as long as the scenario says. */
import {
  endingIn,
  endOf,
  isEventual,
  checkAtStop,
  programWorkOf,
  runWithPauses,
  SLICE_WORK,
  takeSteps,
  timed,
  type World,
} from '../../engine/index.ts';
import {
  FINAL_CHECK,
  LEAST_HANG_US,
  OPERATIONS_END,
  type PendingEvent,
} from '../../engine/index.ts';
import {
  isLeaderless,
  isOnLinks,
  limitsOf,
  pick,
  type Draw,
  type FaultModel,
  type FaultName,
  type TimedFault,
} from '../../faults/index.ts';
import {
  runsOfErrors,
  type SearchStrategy,
  type Played,
  type RunTimeline,
  type SearchContext,
  type Watch,
  type Runs,
} from '../search-strategy.ts';
import { wholePhaseUs } from '../../progress/index.ts';
import { Rng } from '../rng.ts';
import { statesWaits } from './lengthen.ts';
import type { Setting } from './setting.ts';
import type { Player, Playing, Run } from './player.ts';
import { playShaped } from './shaped.ts';

export interface TimedRun {
  readonly context: SearchContext;
  readonly setting: Setting;
  readonly worldSeed: string;
  readonly draw: Draw;
  readonly watch: Watch | undefined;
  /** The faults of the run. The strategy appends each as it generates it. */
  readonly faults: TimedFault[];
}

export interface TimedStrategy extends SearchStrategy {
  begin(context: SearchContext): Required<Pick<Runs, 'run' | 'inSlices'>>;
}

type Play = (run: TimedRun) => Generator<void, Played, void>;

/** The number of events between two points at which a run can be abandoned. */
const SLICE = 512;

/** The faults of the fully asynchronous model. Only `swarm` adds clock and disk faults. */
export const ofProtocols: readonly FaultName[] = ['crash', 'pause'];
export const ofLinks: readonly FaultName[] = ['partition', 'one-way', 'loss', 'delay'];

export function timedStrategy(name: string, source: string, play: Play): TimedStrategy {
  /** A failure is played again to record it, which needs none of the runs that confirmed it. */
  const lastFailures = new WeakMap<SearchContext, { number: number; again: Run['again'] }>();
  return {
    name,
    source,
    begin(context) {
      const inSlices = function* (number: number, watch?: Watch): Generator<void, Played, void> {
        const known = lastFailures.get(context);
        if (watch && known?.number === number) return yield* known.again(watch);
        const player = new SeedPlayer(context, number, play);
        const { again, ...played } = yield* playShaped(player, watch);
        if (played.violation !== null) lastFailures.set(context, { number, again });
        return watch ? played : { ...played, events: player.events };
      };
      return { inSlices, run: (number, watch) => drain(inSlices(number, watch)) };
    },
  };
}

function drawFrom(seed: number): Draw {
  const rng = new Rng(seed);
  return (bound) => rng.below(bound);
}

class SeedPlayer implements Player {
  readonly worldSeed: string;
  readonly usual: Setting;
  readonly draw: Draw;
  /** Of all runs that it has played. */
  events = 0;
  private readonly context: SearchContext;
  private readonly seed: number;
  private readonly strategy: Play;

  constructor(context: SearchContext, number: number, strategy: Play) {
    this.context = context;
    this.seed = context.seedOf(number);
    this.strategy = strategy;
    this.worldSeed = context.timedSeedOf(number);
    this.usual = settingOf(context);
    this.draw = drawFrom(~this.seed);
  }

  own(setting: Setting, watch?: Watch): Playing {
    return this.play(this.strategy, setting, { faults: [], durationUs: setting.durationUs }, watch);
  }

  fixed(timeline: RunTimeline, watch?: Watch): Playing {
    return this.play((run) => playTimeline(run, timeline), this.usual, timeline, watch);
  }

  *resume(run: Run, durationUs: number, isSettled: (world: World) => boolean): Playing {
    const timeline = { ...run.timeline, durationUs };
    const how: Play = function* ({ setting }) {
      yield* runUntil(run.world, durationUs, setting.maxEvents, isSettled);
      return { ...run, timeline, events: run.world.counters.events };
    };
    this.events -= run.events;
    const resume = (anew: Run): Playing => this.resume(anew, durationUs, isSettled);
    return {
      ...(yield* this.play(how, this.usual, timeline)),
      *again(watch) {
        return yield* resume(yield* run.again(watch));
      },
    };
  }

  private *play(how: Play, setting: Setting, given: RunTimeline, watch?: Watch): Playing {
    const { context, worldSeed } = this;
    const faults = [...given.faults];
    const draw = drawFrom(this.seed);
    try {
      const played = yield* how({ context, setting, worldSeed, draw, watch, faults });
      const { world, timeline = given } = played;
      if (world.violation === null && world.unjudged.includes(FINAL_CHECK)) {
        // The caller runs the check during this pause.
        yield;
        world.finish();
      }
      this.events += played.events;
      const again = (other?: Watch): Playing => this.play(how, setting, given, other);
      return { ...played, violation: world.violation, timeline, again };
    } catch (error) {
      const timeline = { ...given, faults: inOrder(faults) };
      if (error instanceof Error) runsOfErrors.set(error, { worldSeed, timeline });
      throw error;
    }
  }
}

/** Plays a run whose faults are known before it begins. */
export function* playTimeline(
  { context, setting: { maxEvents }, worldSeed, watch }: TimedRun,
  timeline: RunTimeline,
): Generator<void, Played, void> {
  const world = context.withTimeline(worldSeed, timeline);
  watch?.(world);
  yield* runUntil(world, timeline.durationUs, maxEvents);
  return { events: world.counters.events, violation: world.violation, world, worldSeed, timeline };
}

export const inOrder = (faults: readonly TimedFault[]): TimedFault[] =>
  faults.toSorted((a, b) => a.atUs - b.atUs);

export function drain<Result>(slices: Generator<void, Result, void>): Result {
  for (;;) {
    const { done, value } = slices.next();
    if (done === true) return value;
  }
}

/** Runs the world in timed order until `untilUs`, `maxEvents` or `isSettled`. */
export function* runUntil(
  world: World,
  untilUs: number,
  maxEvents: number,
  isSettled?: (world: World) => boolean,
): Generator<void, void> {
  const hasNext = (): boolean =>
    isSettled?.(world) === false &&
    world.violation === null &&
    world.nextTime() <= endOf(world, untilUs) &&
    world.counters.events < maxEvents;
  while (hasNext()) {
    takeSlice(world, () => world.perform(world.next() as PendingEvent) === null && hasNext());
    yield;
  }
  if (isSettled?.(world) === true) return checkAtStop(world);
  for (let left; (left = maxEvents - world.counters.events) > 0;) {
    const limits = { untilUs, maxEvents: Math.min(left, SLICE), maxProgramWork: SLICE_WORK };
    if ((yield* runWithPauses(world, limits)) !== 'events') return;
    yield;
  }
}

/** Calls `step` until it returns false or a slice is full. Returns its last result. */
export function takeSlice(world: World, step: () => boolean): boolean {
  const lastWork = programWorkOf(world) + SLICE_WORK;
  let count = 0;
  let goesOn = true;
  takeSteps(world.protocol, () => {
    goesOn = step();
    const isFull = ++count >= SLICE || programWorkOf(world) >= lastWork;
    return goesOn && !isFull && world.protocol.isPauseDue?.() !== true;
  });
  return goesOn;
}

const settings = new WeakMap<SearchContext, Setting>();

function settingOf(context: SearchContext): Setting {
  const known = settings.get(context);
  if (known !== undefined) return known;
  const { scope } = context;
  const world = context.copy(0, timed);
  const { protocol, clients, config, nodeIds } = world;
  const hasPut = clients.length === 0 && (protocol.takesPuts ?? !isLeaderless(world));
  const node = isLeaderless(world) ? '{any}' : '{leader}';
  const lengths = scope.timed ?? { durationUs: config.lastsUs ?? 10_000_000, maxEvents: 100_000 };
  const expected = config.invariants.filter((one) => !one.isOnDemand).map(({ id }) => id);
  const mayHang = (id: string) =>
    id === OPERATIONS_END && expected.includes(id) && lengths.durationUs > LEAST_HANG_US;
  const setting: Setting = {
    model: scope.faults ?? asynchronousModel(world),
    nodes: nodeIds.filter((id) => !config.services?.includes(id)),
    topology: scope.topology,
    // Without a model, the untimed strategies lose and delay the messages of clients.
    limits: limitsOf(config, clients.length > 0 && scope.faults !== undefined),
    ...lengths,
    wholePhaseUs: wholePhaseUs(config),
    checksProgress: statesWaits(world),
    hasFiles: 'onPowerLoss' in protocol,
    testsServer: 'testsExecutable' in protocol,
    variesShape: scope.variesShape === true,
    dueAtDuration: scope.dueAtDuration ?? [],
    supervised: scope.supervised ?? [],
    isWrite: scope.isWrite,
    // `programs/comes-back` needs only a second, and every program has it.
    needsEnd:
      config.clients?.workload.finalReads !== undefined ||
      config.invariants.some(isEventual) ||
      endingIn(world).some((id) => !id.startsWith('programs/') || mayHang(id)),
    drawRequests(withinUs, draw) {
      if (!hasPut && scope.requests.length === 0) return [];
      return Array.from({ length: 2 * scope.operations }, (_, value) => {
        const put = { type: 'put', key: 'xyzw'.charAt(value % 4), value };
        const puts = Array.from({ length: hasPut ? (scope.putWeight ?? 1) : 0 }, () => put);
        const command = pick(draw, [...puts, ...scope.requests]);
        const atUs = 1000 * draw(Math.ceil(withinUs / 1000));
        return { atUs, fault: { kind: 'request', node, command } };
      });
    },
  };
  settings.set(context, setting);
  return setting;
}

function asynchronousModel({ nodeIds, protocol }: World): FaultModel {
  const isLinked = nodeIds.length > 1;
  const usual = (protocol.usualFaults as FaultName[] | undefined) ?? [...ofProtocols, ...ofLinks];
  const kinds = usual.filter((kind) => isLinked || !isOnLinks(kind));
  return Object.fromEntries(kinds.map((kind) => [kind, nodeIds]));
}
