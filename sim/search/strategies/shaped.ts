/**
 * Plays a timed run in its shape (../shapes.ts). A test is written for runs of the usual length, so
 * a failure in a shorter or a longer run counts only if it is not due to that length alone.
 */
import type { World } from '../../engine/index.ts';
import { entriesAt, hitsOneNode, pick, programOf, replicasOf } from '../../faults/index.ts';
import type { FaultName, TimedFault } from '../../faults/index.ts';
import type { Played, Watch } from '../search-strategy.ts';
import { getsFailpoints, SHORT_US, shapeOf, type Shape } from '../shapes.ts';
import { timeToNotice, untilNoticed } from './blackhole.ts';
import { isEventually, playChecked, unlessLimited, withRecoveryTime } from './checked.ts';
import { withinDuration, type Attempt, type Play, type Player } from './checked.ts';
import { withFailpoints } from './failpoints.ts';
import type { Setting } from './setting.ts';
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
];
/** A server that these hit answers no caller. */
const SILENCING: readonly FaultName[] = ['crash', 'kill', 'stop', 'partition', 'pause'];
/** These end a server's connections, however short they are. */
const RESETTING: readonly FaultName[] = ['crash', 'kill', 'stop', 'break'];
const EXITS = ['programs/no-uncaught-error', 'service/no-exit'];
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

/** Returns the run that decides, with the events of all that were played. */
export function* playShaped(player: Player, usual: Setting, watch?: Watch): Attempt {
  const { model, variesShape } = usual;
  const varies = variesShape && Object.keys(model).length > 0;
  const { isShort, sequel }: Shape = varies ? shapeOf(player.worldSeed) : {};
  let events = 0;
  const once = function* (play: Play, watching?: Watch): Attempt {
    const played = yield* play(watching);
    events += played.events;
    return { play, ...played };
  };
  const isPlain = !isShort && !sequel && !usual.checksProgress;
  const aimsAtFiles = usual.hasFiles && !isShort && getsFailpoints(player.worldSeed);
  if (isPlain && !aimsAtFiles) return yield* once(player.own(usual), watch);
  const checked = (play: Play, watching?: Watch) => playChecked(player, once, play, watching);
  const attempt = function* (play: Play, watching?: Watch, mayExtend = false): Attempt {
    if (isPlain) return yield* once(play, watching);
    const run = yield* checked(play, watching);
    // A `duration` that the test states is its deadline.
    return run.violation && !mayExtend ? run : yield* withRecoveryTime(player, checked, run);
  };

  const traffic = new Traffic();
  let last = yield* isShort
    ? checked(player.own({ ...usual, durationUs: SHORT_US }))
    : attempt(player.own(usual), sequel && ((world) => traffic.watch(world, usual)), variesShape);
  if (isShort && (last.violation !== null || awaitsRule(last.world))) {
    const { faults = [] } = last.timeline ?? {};
    last = yield* attempt(player.fixed({ faults, durationUs: usual.durationUs }), undefined, true);
  } else if (sequel !== undefined && last.violation === null) {
    const play = (sequel === 'outage' ? outage : repeats)(player, usual, { ...last, traffic });
    if (play !== null)
      last = (yield* unlessLimited(player, confirmed(player, play, attempt))) ?? last;
  } else if (aimsAtFiles && last.violation === null) {
    const timeline = withFailpoints(last, usual, player.draw);
    if (timeline !== null) last = yield* attempt(player.fixed(timeline), undefined, variesShape);
  }
  last = yield* withinDuration(player, once, last, usual.durationUs);
  if (sequel === undefined && awaitsBlackhole(player, usual, last)) {
    const play = yield* unlessLimited(player, untilNoticed(player, once, last));
    if (play !== null)
      last = (yield* unlessLimited(player, confirmed(player, play, attempt))) ?? last;
  }
  return watch === undefined ? { ...last, events } : yield* once(last.play, watch);
}

function awaitsBlackhole(
  { draw }: Player,
  setting: Setting,
  { world, violation }: Played,
): boolean {
  const leftUs = violation === null ? timeToNotice(world) : 0;
  if (leftUs === 0) return false;
  const percent = percentOf(world, world.now + leftUs, setting, false);
  return draw(100) < Math.min(Math.max(percent, LEAST_NOTICED_PERCENT), MOST_NOTICED_PERCENT);
}

/** Whether a run has ended too soon after its faults to judge a rule that does not hold. */
const awaitsRule = ({ unjudged }: World) => unjudged.some(isEventually);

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
  // No program has to wait for minutes, and the test need not name the supervisor that restarts it.
  if (shapeOf(player.worldSeed).sequel === 'outage' && hasExited(long)) {
    if (long.world.faultsPending > 0 || timeline.faults[0]?.fault.kind === 'pause') return null;
    // The last attempt may time out after the outage. Then it does so as well if that goes on.
    const durationUs = long.violation.at - long.world.readyAt + SECOND;
    const faults = timeline.faults.map((one) => (one.forUs ? { ...one, forUs: durationUs } : one));
    const endless = yield* attempt(player.fixed({ faults, durationUs }));
    if (hasExited(endless) && endless.world.faultsPending > 0) return null;
  }
  const { readyAt, config } = long.world;
  if (config.recoveryUs === undefined && long.violation.at - readyAt >= timeline.durationUs) {
    // A backoff without a cap waits about as long again as the outage has lasted.
    const durationUs = 2 * timeline.durationUs + 60 * SECOND;
    const patient = yield* attempt(player.fixed({ ...timeline, durationUs }));
    if (patient.violation === null) return patient;
  }
  const calm = yield* attempt(player.fixed({ ...timeline, faults: [] }));
  return calm.violation === null ? long : null;
}

const hasExited = ({ violation }: Played) => EXITS.includes(violation?.invariant ?? '');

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
function outage(player: Player, setting: Setting, { world: usual, traffic }: Prelude): Play | null {
  const { draw } = player;
  const { model, nodes } = setting;
  const kinds = LASTING.filter((kind) => model[kind] !== undefined);
  if (kinds.length === 0) return null;
  // `finally` and the checks of services wait by themselves.
  const waitsForRule = usual.watchers.some(({ id }) => isEventually(id));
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
  const faults: TimedFault[] = entriesAt(draft, hit, targets, nodes, setting.topology);
  return player.fixed({ faults, durationUs: 1000 * Math.ceil(atUs / 1000) + forUs + calmUs });
}

/** The same fault at the same node, many times over. */
function repeats(player: Player, setting: Setting, { world, traffic }: Prelude): Play | null {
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
  const { nodes, protocol, config, counters, now } = usual;
  const cost = Math.max(
    ...nodes.map(({ state }) => (state && protocol.costs?.(state)?.event) ?? 1),
  );
  const hasClients =
    config.quietUs !== undefined || setting.nodes.some((id) => programOf(id) === 'client');
  const gain = isSparse && hasClients && cost <= 1 ? SPARSE_GAIN : 1;
  const events = (counters.events * us) / Math.max(now, SECOND) / gain;
  const weighted = events * cost;
  if (weighted > MOST_EVENTS || 4 * events > setting.maxEvents) return 0;
  if (weighted <= CHEAP_EVENTS) return 100;
  return (100 * SEQUEL_RUNS * gain * Math.max(now, setting.durationUs)) / us;
}
