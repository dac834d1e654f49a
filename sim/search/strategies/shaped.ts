/**
 * Plays a timed run in its shape (../shapes.ts). A test is written for runs of the usual length, so
 * a failure in a shorter or a longer run counts only if it is not due to that length alone.
 */
import { ModuleError, NotSimulatedError, type World } from '../../engine/index.ts';
import { entriesAt, hitsOneNode, pick, replicasOf } from '../../faults/index.ts';
import type { Draw, FaultModel, FaultName, TimedFault } from '../../faults/index.ts';
import type { Played, RunTimeline, Watch } from '../search-strategy.ts';
import { SHORT_US, shapeOf } from '../shapes.ts';
import type { Setting } from './setting.ts';

/** One run. Every call plays it anew, with the same result. */
type Play = (watch?: Watch) => Generator<void, Played, void>;

export interface Player {
  readonly worldSeed: string;
  /** Independent of the draws of the runs themselves. */
  readonly draw: Draw;
  /** The strategy's own run in this setting. */
  own(setting: Setting): Play;
  fixed(timeline: RunTimeline): Play;
}

const SECOND = 1_000_000;
/** Retry budgets and timeouts are mostly below one of these. */
const OUTAGES_US = [35, 70, 70, 150, 320].map((seconds) => seconds * SECOND);
const LASTING: readonly FaultName[] = [
  'crash',
  'kill',
  'stop',
  'partition',
  'one-way',
  'pause',
  'dns',
  'disk',
  'stall',
];
const EXITS = ['programs/no-uncaught-error', 'service/no-exit'];
/** These can strike only once, or leave nothing for a later one to add to. */
const UNREPEATED: readonly FaultName[] = ['destroy', 'wipe', 'upgrade', 'clock', 'clock-drift'];
/** More than the ten connections of a usual pool. */
const REPEATS = 40;
const REPEATS_US = 40 * SECOND;

/** On average, a sequel costs at most this many usual runs, unless it has few events anyway. */
const [SEQUEL_RUNS, CHEAP_EVENTS, MOST_EVENTS] = [2, 1500, 20_000];
/** An event of a Linux process costs about this many of a Node program. */
const LINUX_WEIGHT = 20;
/** Sparse calls of clients make the time after the usual duration this much cheaper. */
const SPARSE_GAIN = 4;

export function* playShaped(player: Player, usual: Setting, watch?: Watch): ReturnType<Play> {
  const { isShort, aimsAtWrites, sequel } = shapeOf(player.worldSeed);
  const { model, variesShape, isWrite } = usual;
  const mayStall = (model.stall ?? model.delay) !== undefined;
  const aims = aimsAtWrites === true && isWrite !== undefined && (variesShape || mayStall);
  const setting = aims ? { ...usual, model: withStalls(model), aimsAtWrites } : usual;
  const isUsual = !variesShape || Object.keys(model).length === 0 || !(isShort ?? sequel);
  if (isUsual) return yield* player.own(setting)(watch);

  let events = 0;
  const attempt = function* (play: Play) {
    const played = yield* play();
    events += played.events;
    return { play, ...played };
  };
  let last = yield* attempt(player.own(isShort ? { ...setting, durationUs: SHORT_US } : setting));
  if (isShort && last.violation !== null) {
    const { faults = [] } = last.timeline ?? {};
    last = yield* attempt(player.fixed({ faults, durationUs: usual.durationUs }));
  } else if (sequel !== undefined && last.violation === null) {
    const play = (sequel === 'outage' ? outage : repeats)(player, usual, last.world);
    try {
      if (play !== null) last = (yield* confirmed(player, play, attempt)) ?? last;
    } catch (error) {
      // The test has not asked for a long run, so a limit that only such a run meets is no verdict.
      if (!(error instanceof NotSimulatedError || error instanceof ModuleError)) throw error;
    }
  }
  const { play, ...played } = last;
  return watch === undefined ? { ...played, events } : yield* play(watch);
}

/** A stall is a delay of one connection. */
function withStalls(model: FaultModel): FaultModel {
  return model.delay === undefined ? model : { stall: model.delay, ...model };
}

/**
 * The long run, with time to recover if it needs that. Null if it fails even without faults, or
 * only because a program gives up.
 */
function* confirmed<Result extends Played>(
  player: Player,
  play: Play,
  attempt: (play: Play) => Generator<void, Result, void>,
): Generator<void, Result | null, void> {
  const long = yield* attempt(play);
  if (long.violation === null || long.timeline === undefined) return long;
  const { timeline } = long;
  if (shapeOf(player.worldSeed).sequel === 'outage' && givesUp(long, timeline)) return null;
  if (long.violation.at - long.world.readyAt >= timeline.durationUs) {
    // A backoff without a cap waits about as long again as the outage has lasted.
    const durationUs = 2 * timeline.durationUs + 60 * SECOND;
    const patient = yield* attempt(player.fixed({ ...timeline, durationUs }));
    if (patient.violation === null) return patient;
  }
  const calm = yield* attempt(player.fixed({ ...timeline, faults: [] }));
  return calm.violation === null ? long : null;
}

/**
 * Whether a program exits in an outage, or after it was paused for that long. No program has to
 * wait for minutes, and the test need not name the supervisor that would restart it.
 */
function givesUp({ violation, world }: Played, { faults }: RunTimeline): boolean {
  if (!EXITS.includes(violation?.invariant ?? '')) return false;
  return world.faultsPending > 0 || faults[0]?.fault.kind === 'pause';
}

/** One fault that lasts for up to minutes. */
function outage(player: Player, setting: Setting, usual: World): Play | null {
  const { draw } = player;
  const { model, nodes } = setting;
  const kinds = LASTING.filter((kind) => model[kind] !== undefined);
  if (kinds.length === 0) return null;
  // The checks of services give their verdict only 90 s after the last fault.
  const isService = usual.watchers.some(({ id }) => id.startsWith('service/'));
  const calmUs = (isService ? 95 : setting.needsEnd ? 30 : 10) * SECOND;
  const atUs = 1000 * (1 + draw(3000));
  const wanted = pick(draw, OUTAGES_US);
  const costOf = (us: number) => costIn(usual, atUs + us + calmUs, setting, true);
  const forUs = OUTAGES_US.findLast((us) => us <= wanted && costOf(us).fits);
  if (forUs === undefined || draw(100) >= costOf(forUs).percent) return null;
  const kind = pick(draw, kinds);
  const targets = model[kind] ?? [];
  const node = pick(draw, targets);
  const hit = hitsOneNode(kind) || draw(2) === 0 ? [node] : replicasOf(node, targets);
  const draft = { kind, who: draw(0x10_0000), atUs, forUs };
  const faults: TimedFault[] = entriesAt(draft, hit, targets, nodes);
  return player.fixed({ faults, durationUs: atUs + forUs + calmUs });
}

/** The same fault at the same node, many times over. */
function repeats(player: Player, setting: Setting, usual: World): Play | null {
  const { draw } = player;
  const kinds = (Object.keys(setting.model) as FaultName[]).filter(
    (one) => !UNREPEATED.includes(one),
  );
  const { fits, percent } = costIn(usual, REPEATS_US, setting, false);
  if (kinds.length === 0 || !fits || draw(100) >= percent) return null;
  const kind = pick(draw, kinds);
  const model = { [kind]: [pick(draw, setting.model[kind] ?? [])] };
  return player.own({
    ...setting,
    model,
    durationUs: REPEATS_US,
    repeats: REPEATS,
    aimsAtWrites: true,
  });
}

/** Estimates a longer run from the usual one: whether it may be played, and how often. */
function costIn(usual: World, us: number, { maxEvents }: Setting, isSparse: boolean) {
  const { nodes, protocol, config, counters, now } = usual;
  const hasLinux = nodes.some(({ state }) => state !== null && protocol.hostFacts?.(state));
  const gain = isSparse && config.quietUs !== undefined && !hasLinux ? SPARSE_GAIN : 1;
  const events = (counters.events * us) / Math.max(now, SECOND) / gain;
  const weighted = events * (hasLinux ? LINUX_WEIGHT : 1);
  return {
    fits: weighted <= MOST_EVENTS && 4 * events <= maxEvents,
    percent: weighted <= CHEAP_EVENTS ? 100 : (100 * SEQUEL_RUNS * gain * now) / us,
  };
}
