/** What `timelines`, `aimed` and `paced` share: runs as long as the scenario says. */
import {
  endingIn,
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
import type { Draw, FaultModel, FaultName, TimedFault } from '../../faults/index.ts';
import { pick } from '../../faults/index.ts';
import {
  runsOfErrors,
  type SearchStrategy,
  type Played,
  type RunTimeline,
  type SearchContext,
  type Watch,
} from '../search-strategy.ts';
import { isLeaderless } from '../bounds.ts';
import { wholePhaseUs } from '../../faults/index.ts';
import { Rng } from '../rng.ts';
import type { Setting } from './setting.ts';
import { durationUntil, ROUNDS, type Play, type Player } from './checked.ts';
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

/** The number of events between two points at which a run can be abandoned. */
const SLICE = 512;

/** The same for a run that may end early. */
const SHORT_SLICE = 32;

/** The faults of the fully asynchronous model. Only `swarm` adds clock and disk faults. */
const ofProtocols: readonly FaultName[] = ['crash', 'pause'];
const ofLinks: readonly FaultName[] = ['partition', 'one-way', 'loss', 'delay'];

export function timedStrategy(
  name: string,
  source: string,
  play: (run: TimedRun) => Generator<void, Played, void>,
): SearchStrategy {
  /** A failure is played again to record it, which needs none of the runs that confirmed it. */
  const lastFailures = new WeakMap<SearchContext, { number: number; play: Play }>();
  return {
    name,
    source,
    begin(context) {
      const usual = settingOf(context);
      const drawFrom = (seed: number): Draw => {
        const rng = new Rng(seed);
        return (bound) => rng.below(bound);
      };
      const inSlices = function* (number: number, watching?: Watch): ReturnType<Play> {
        const known = lastFailures.get(context);
        if (watching && known?.number === number) return yield* known.play(watching);
        const seed = context.seedOf(number);
        const worldSeed = context.timedSeedOf(number);
        const playing = (how: typeof play, setting: Setting, given: readonly TimedFault[] = []) =>
          function* (watch?: Watch) {
            const faults = [...given];
            try {
              return yield* how({
                context,
                setting,
                worldSeed,
                draw: drawFrom(seed),
                watch,
                faults,
              });
            } catch (error) {
              const timeline = { faults: inOrder(faults), durationUs: setting.durationUs };
              if (error instanceof Error) runsOfErrors.set(error, { worldSeed, timeline });
              throw error;
            }
          };
        const player: Player = {
          worldSeed,
          draw: drawFrom(~seed),
          own: (setting) => playing(play, setting),
          fixed: ({ faults, durationUs }, isSettled) =>
            playing(
              (given) => playTimeline(given, { faults, durationUs }, isSettled),
              { ...usual, durationUs },
              faults,
            ),
        };
        const { play: again, ...played } = yield* playShaped(player, usual, watching);
        if (played.violation !== null) lastFailures.set(context, { number, play: again });
        return played;
      };
      return { inSlices, run: (number, watch) => drain(inSlices(number, watch)) };
    },
  };
}

/** Plays a run whose faults are known before it begins. */
export function* playTimeline(
  { context, setting: { maxEvents }, worldSeed, watch }: TimedRun,
  { faults, durationUs }: RunTimeline,
  isSettled?: (world: World) => boolean,
): Generator<void, Played, void> {
  const world = context.withTimeline(worldSeed, { faults, durationUs });
  watch?.(world);
  yield* runUntil(world, durationUs, maxEvents, isSettled);
  const timeline = { faults, durationUs };
  if (isSettled === undefined) timeline.durationUs = yield* overtime(world, durationUs, maxEvents);
  else if (!isSettled(world)) yield* finalCheck(world);
  return { events: world.counters.events, violation: world.violation, world, worldSeed, timeline };
}

export const inOrder = (faults: readonly TimedFault[]): TimedFault[] =>
  faults.toSorted((a, b) => a.atUs - b.atUs);

function drain<Result>(slices: Generator<void, Result, void>): Result {
  for (;;) {
    const { done, value } = slices.next();
    if (done === true) return value;
  }
}

/** Runs the world in timed order until `untilUs`, or until it has had `maxEvents`. */
export function* runUntil(
  world: World,
  untilUs: number,
  maxEvents: number,
  isSettled?: (world: World) => boolean,
): Generator<void, void> {
  const slice = isSettled === undefined ? SLICE : SHORT_SLICE;
  // Where `isSettled` is asked decides where the run ends.
  const maxProgramWork = isSettled === undefined ? SLICE_WORK : Infinity;
  for (let left; (left = maxEvents - world.counters.events) > 0;) {
    const limits = { untilUs, maxEvents: Math.min(left, slice), maxProgramWork };
    if ((yield* runWithPauses(world, limits)) !== 'events') return;
    if (isSettled?.(world) === true) return;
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

function* finalCheck(world: World): Generator<void, void> {
  if (world.violation !== null || !world.unjudged.includes(FINAL_CHECK)) return;
  // The caller runs the check during this pause.
  yield;
  world.finish();
}

/**
 * Extends a finished run while a monitor keeps waiting for the same thing, such as a call that may
 * hang. Returns the duration with which a timeline reproduces the run.
 */
export function* overtime(
  world: World,
  durationUs: number,
  maxEvents: number,
  waiting = world.watchers,
  round = 1,
): Generator<void, number> {
  yield* finalCheck(world);
  // With a longer duration the clients would stop later, which would change the run.
  if (world.config.quietUs !== undefined) return durationUs;
  const wanted = () => waiting.map(({ monitor }) => monitor.overtimeUntil?.(world) ?? 0);
  const first = wanted();
  const endedUs = world.now;
  const untilUs = world.violation === null ? Math.max(0, ...first) : 0;
  if (untilUs <= world.now) return durationUs;
  const isOpen = (us: number, i: number) => us > endedUs && us <= (first[i] ?? 0);
  const isWaiting = () => world.violation === null && wanted().some(isOpen);
  const hasNext = () =>
    isWaiting() && world.nextTime() <= untilUs && world.counters.events < maxEvents;
  while (hasNext()) {
    takeSlice(world, () => {
      world.perform(world.next() as PendingEvent);
      return hasNext();
    });
    yield;
  }
  const longerUs = Math.max(durationUs, durationUntil(world, untilUs));
  if (!isWaiting()) {
    checkAtStop(world);
    return longerUs;
  }
  const still = wanted().flatMap((us, i) => (isOpen(us, i) ? (waiting[i] ?? []) : []));
  yield* runUntil(world, longerUs, maxEvents);
  if (world.now < untilUs || round === ROUNDS) return longerUs;
  return yield* overtime(world, longerUs, maxEvents, still, round + 1);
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
    nodes: nodeIds,
    topology: scope.topology,
    ...lengths,
    wholePhaseUs: wholePhaseUs(config),
    checksProgress: world.watchers.some(({ monitor }) => monitor.overtimeUntil !== undefined),
    hasFiles: 'onPowerLoss' in protocol,
    testsServer: 'testsExecutable' in protocol,
    variesShape: scope.variesShape === true,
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
        const command = pick(draw, [...(hasPut ? [put] : []), ...scope.requests]);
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
  const kinds = [
    ...ofProtocols,
    ...(isLinked ? ofLinks : []),
    ...(protocol.onKill === undefined ? [] : ['kill']),
    ...(isLinked && protocol.streams !== undefined ? ['break'] : []),
  ];
  return Object.fromEntries(kinds.map((kind) => [kind, nodeIds]));
}
