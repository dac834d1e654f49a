/** Plays a timed run in its shape (../shapes.ts). */
import { isEventuallyRule, type World } from '../../engine/index.ts';
import {
  entriesAt,
  withinLimits,
  hitsOneNode,
  pick,
  programOf,
  replicasOf,
} from '../../faults/index.ts';
import type { FaultName, TimedFault } from '../../faults/index.ts';
import type { Watch } from '../search-strategy.ts';
import { getsFailpoints, SHORT_US, shapeOf, type Shape } from '../shapes.ts';
import { conclude, concludeLong, unlessLimited } from './added-time.ts';
import { blackholeWaitsUntil } from './blackhole.ts';
import { briefOutage } from './brief-outage.ts';
import { withFailpoints } from './failpoints.ts';
import { judgeOutage } from './outage-exits.ts';
import type { Player, Playing, Run } from './player.ts';
import type { Setting } from './setting.ts';
import { watchRestarts, workOfEvent } from './slow-loops.ts';
import { Traffic } from './traffic.ts';

/** Most faults hit servers, because that tests their callers' error paths. */
const ANY_VICTIM_ONE_IN = 4;
/** An outage begins early, because the run must outlast it. */
const LATEST_OUTAGE_MS = 3000;
/** Most outages begin at a write, which they leave half done. */
const MAX_AIMED_OF_FOUR = 3;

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
  'error-reply',
];
/** A server that these hit serves no caller. */
const SILENCING: readonly FaultName[] = [
  'crash',
  'kill',
  'stop',
  'partition',
  'pause',
  'error-reply',
];
/** These end a server's connections, however short they are. */
const RESETTING: readonly FaultName[] = ['crash', 'kill', 'stop', 'break'];
/** These can strike only once, or leave nothing for a later one to add to. */
const UNREPEATED: readonly FaultName[] = [
  'destroy',
  'wipe',
  'upgrade',
  'clock',
  'clock-bump',
  'clock-strobe',
  'clock-drift',
];
/** More than the ten connections of a usual pool. */
const REPEATS = 40;
const REPEATS_US = 40 * SECOND;

/** On average, a sequel costs at most this many usual runs, unless it has few events anyway. */
const SEQUEL_RUNS = 2;
const CHEAP_EVENTS = 1500;
const MOST_EVENTS = 20_000;
/** Sparse calls of clients make the time after the usual duration this much cheaper. */
const SPARSE_GAIN = 4;
/** Of the runs that end with an unnoticed blackhole, this many go on, depending on their cost. */
const LEAST_NOTICED_PERCENT = 10;
const MOST_NOTICED_PERCENT = 50;

/** The usual run that a long one follows. */
interface Prelude {
  readonly world: World;
  readonly traffic: Traffic;
}

/** Returns the run that decides. */
export function* playShaped(player: Player, watch?: Watch): Playing {
  const { usual } = player;
  const varies = usual.variesShape && Object.keys(usual.model).length > 0;
  const { isShort, sequel }: Shape = varies ? shapeOf(player.worldSeed) : {};
  const hasBriefOutage =
    usual.isWrite !== undefined && shapeOf(player.worldSeed).hasBriefOutage === true;
  const needsTraffic = sequel !== undefined || hasBriefOutage;
  const isPlain = !isShort && !needsTraffic && !usual.checksProgress;
  const aimsAtFiles = usual.hasFiles && !isShort && getsFailpoints(player.worldSeed);
  if (isPlain && !aimsAtFiles) {
    if (usual.wholePhaseUs === 0) return yield* player.own(usual, watch);
    const run = yield* conclude(player, yield* player.own(usual));
    return watch === undefined ? run : yield* run.again(watch);
  }

  const traffic = new Traffic();
  const setting = isShort ? { ...usual, durationUs: SHORT_US } : usual;
  const watchTraffic: Watch = (world) => traffic.watch(world, usual);
  let last = yield* player.own(setting, needsTraffic ? watchTraffic : undefined);
  if (!isShort || last.violation === null) last = yield* conclude(player, last);
  if (isShort && (last.violation !== null || last.world.unjudged.some(isEventuallyRule))) {
    const timeline = { ...last.timeline, durationUs: usual.durationUs };
    last = yield* conclude(player, yield* player.fixed(timeline));
  } else if (sequel !== undefined && last.violation === null) {
    const long = (sequel === 'outage' ? outage : repeats)(player, usual, { ...last, traffic });
    if (long !== null) last = yield* unlessLimited(player, playSequel(player, long, last), last);
  } else if (aimsAtFiles && last.violation === null) {
    const timeline = withFailpoints(last, usual, player.draw);
    if (timeline !== null) last = yield* conclude(player, yield* player.fixed(timeline));
  }
  const untilUs = sequel || last.violation ? 0 : blackholeWaitsUntil(last.world);
  if (untilUs > 0 && player.draw(100) < noticedPercentOf(last.world, untilUs, usual)) {
    last = yield* unlessLimited(player, concludeLong(player, last, untilUs), last);
  }
  if (hasBriefOutage && last.violation === null) {
    last = yield* unlessLimited(player, playBriefOutage(player, traffic, last), last);
  }
  if (last.violation === null)
    last = yield* unlessLimited(player, watchRestarts(player, last), last);
  return watch === undefined ? last : yield* last.again(watch);
}

function noticedPercentOf(world: World, untilUs: number, setting: Setting): number {
  const percent = percentOf(world, untilUs, setting, false);
  return Math.min(Math.max(percent, LEAST_NOTICED_PERCENT), MOST_NOTICED_PERCENT);
}

function* playSequel(player: Player, playing: Playing, usual: Run): Playing {
  const long = yield* concludeLong(player, yield* playing, 0);
  const isOutage = shapeOf(player.worldSeed).sequel === 'outage';
  return isOutage ? yield* judgeOutage(player, long, usual) : long;
}

/** The outage takes the place of the usual run only if it fails. */
function* playBriefOutage(player: Player, traffic: Traffic, usual: Run): Playing {
  const timeline = briefOutage(player.usual, traffic, player.draw);
  if (timeline === null) return usual;
  const run = yield* conclude(player, yield* player.fixed(timeline));
  return run.violation === null ? usual : run;
}

/**
 * Three long runs in four hit only servers. Their callers stay up, and so keep what a restart would
 * reset: counts of retries, leaked connections, cached errors.
 */
function victimsOf(
  { draw }: Player,
  { model }: Setting,
  traffic: Traffic,
  kinds: readonly FaultName[],
  forServers: readonly FaultName[],
) {
  const aimed = forServers.filter((kind) => traffic.serversAmong(model[kind]).length > 0);
  const areServers = aimed.length > 0 && draw(ANY_VICTIM_ONE_IN) > 0;
  const kind = pick(draw, areServers ? aimed : kinds);
  const victims = areServers ? traffic.serversAmong(model[kind]) : (model[kind] ?? []);
  return { kind, victims, areServers };
}

/** One fault that lasts for up to minutes. Most begin at a write. */
function outage(
  player: Player,
  setting: Setting,
  { world: usual, traffic }: Prelude,
): Playing | null {
  const { draw } = player;
  const { model, nodes } = setting;
  const kinds = LASTING.filter((kind) => model[kind] !== undefined);
  if (kinds.length === 0) return null;
  // `finally` and the checks of services wait by themselves.
  const waitsForRule = usual.watchers.some(({ id }) => isEventuallyRule(id));
  const calmUs = (waitsForRule ? 30 : 10) * SECOND;
  const anyUs = 1000 * (1 + draw(LATEST_OUTAGE_MS));
  const wanted = pick(draw, OUTAGES_US);
  const luck = draw(100);
  const forUs = OUTAGES_US.findLast(
    (us) => us <= wanted && luck < percentOf(usual, anyUs + us + calmUs, setting, true),
  );
  if (forUs === undefined) return null;
  const { kind, victims, areServers } = victimsOf(player, setting, traffic, kinds, SILENCING);
  const targets = model[kind] ?? [];
  const node = pick(draw, victims);
  const group = areServers ? victims : hitsOneNode(kind) ? [node] : replicasOf(node, targets);
  const hit = draw(areServers ? 4 : 2) === 0 ? [node] : group;
  const writes = traffic.writes.filter(({ between }) => between.includes(node));
  // The first writes of a run often only start its programs.
  const isAimed = draw(4) < Math.min(MAX_AIMED_OF_FOUR, writes.length);
  const atUs = isAimed ? Math.max(1, pick(draw, writes).atUs + pick(draw, [-1, 1])) : anyUs;
  // The first variant of a partition cuts a node off from all others.
  const who = areServers && kind === 'partition' ? 0 : draw(0x10_0000);
  const draft = { kind, who, atUs, forUs };
  // A drawn error reply mostly has a count, and would end long before its time.
  const drawn =
    kind === 'error-reply'
      ? [{ atUs, forUs, fault: { kind, nodes: hit } }]
      : entriesAt(draft, hit, targets, nodes, setting.topology);
  const faults: TimedFault[] = withinLimits(drawn, setting.limits);
  return player.fixed({ faults, durationUs: 1000 * Math.ceil(atUs / 1000) + forUs + calmUs });
}

/** The same fault at the same node, many times over. */
function repeats(player: Player, setting: Setting, { world, traffic }: Prelude): Playing | null {
  const { draw } = player;
  const kinds = (Object.keys(setting.model) as FaultName[]).filter(
    (one) => !UNREPEATED.includes(one),
  );
  if (kinds.length === 0 || draw(100) >= percentOf(world, REPEATS_US, setting, false)) return null;
  const { kind, victims } = victimsOf(player, setting, traffic, kinds, RESETTING);
  const model = { [kind]: [pick(draw, victims)] };
  return player.own({ ...setting, model, durationUs: REPEATS_US, repeats: REPEATS });
}

/** How often a longer run may be played. Its cost is estimated from the usual one. */
function percentOf(usual: World, us: number, setting: Setting, isSparse: boolean): number {
  const { config, counters, now } = usual;
  const cost = workOfEvent(usual);
  const hasClients =
    config.quietUs !== undefined || setting.nodes.some((id) => programOf(id) === 'client');
  const gain = isSparse && hasClients && cost <= 1 ? SPARSE_GAIN : 1;
  const events = (counters.events * us) / Math.max(now, SECOND) / gain;
  const weighted = events * cost;
  if (weighted > MOST_EVENTS || 4 * events > setting.maxEvents) return 0;
  if (weighted <= CHEAP_EVENTS) return 100;
  return (100 * SEQUEL_RUNS * gain * Math.max(now, setting.durationUs)) / us;
}
