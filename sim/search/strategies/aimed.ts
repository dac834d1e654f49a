/**
 * Timed runs whose faults begin one microsecond before or after an event, at a node involved in it.
 * That hits windows which a random time almost never does: between a request and its response,
 * inside a handshake, between two writes, just before a timer. Every kind of event gets about the
 * same share, so heartbeats do not crowd out rare events. After a fault all kinds count as new,
 * which aims the next fault at the recovery. In every other run, a fault also hits the moment at
 * which a `sometimes` rule becomes true. Some runs of programs aim most faults at writes, and
 * some have a pace (paces.ts).
 */
import { EventKind, mix, mixString, payloadType, takeSteps } from '../../engine/index.ts';
import type { PendingEvent, World } from '../../engine/index.ts';
import {
  drawKinds,
  endsProcess,
  entriesAt,
  FAULTY_SHARE,
  hitsOneNode,
  pick,
  programOf,
  replicasOf,
  scheduleTimed,
  Timeline,
  withOneLoss,
} from '../../faults/index.ts';
import type { Draw, FaultName, TimedFault } from '../../faults/index.ts';
import { UnderSearch } from '../search-strategy.ts';
import { PACED_FAULTS, paceFor, type Pace } from './paces.ts';
import type { Setting } from './setting.ts';
import { inOrder, overtime, runUntil, SLICE, timedStrategy } from './timed.ts';
import { Writes } from './writes.ts';

export const aimed = timedStrategy(
  'aimed',
  'faults just before and after events (Schism), after Alagappan et al., PACE, OSDI 2016',
  function* ({ context, setting, worldSeed, draw, watch, faults }) {
    const aimer = new Aimer(setting, draw, faults);
    const requests = setting.drawRequests(aimer.windowUs, draw);
    faults.push(...requests);
    const full = setting.durationUs;
    const world = context.withTimeline(worldSeed, { faults: requests, durationUs: full });
    const own = world.director;
    world.director = new UnderSearch(own);
    watch?.(world);
    while (world.counters.events < setting.maxEvents && aimer.aim(world)) yield;
    world.director = own;
    if (aimer.hasStruck) {
      // An empty timeline tells liveness monitors that no more faults will come.
      const rest = new Timeline([]);
      rest.begin(world);
      if (world.nodes.some(({ isDestroyed }) => isDestroyed)) rest.afterEvent(world, -1);
      world.director = new UnderSearch(own).replacedBy(rest);
    }
    yield* runUntil(world, aimer.endUs(), setting.maxEvents);
    const timeline = {
      faults: inOrder(faults),
      durationUs: yield* overtime(world, full, setting.maxEvents),
    };
    return {
      events: world.counters.events,
      violation: world.violation,
      world,
      worldSeed,
      timeline,
    };
  },
);

/** The maximum faults of a run. Each is another attempt, and adds little to the run's cost. */
const COUNTS = [1, 2, 4, 8, 24, 24];
/** The nth event of a kind is chosen with probability 1 / (n × odds). */
const ODDS = [3, 6, 12, 24];
/** Without an end-of-run rule, faults may occur until this fraction of the run. */
const LATE_SHARE = 0.95;
/** In a run that aims at writes: the odds of a write, and the factor for those of other events. */
const [WRITE_ODDS, ELSEWHERE] = [[1, 2, 4], 12];
/** The time after a fault in which programs reconnect, retry and replay their logs. */
const RECOVERY_US = 300_000;
/** The longest of many equal faults, and the longest time between two of them. */
const REPEAT_MS = 400;

interface Moment {
  readonly event: PendingEvent;
  readonly kind: number;
}

class Aimer {
  hasStruck = false;
  private readonly faults: TimedFault[];
  /** All faults are over by then. */
  readonly windowUs: number;
  private readonly setting: Setting;
  private readonly draw: Draw;
  private readonly kinds: readonly FaultName[];
  private readonly pace: Pace | undefined;
  private left: number;
  private readonly odds: number;
  /** How many faults in four come at a random time, for windows far from any event. */
  private readonly unaimedOfFour: number;
  private isUnaimed = false;
  /** No fault is aimed at an earlier event. */
  private fromUs = 0;
  private lastEndUs = 0;
  /** By kind of moment: how often it has occurred since the last fault. */
  private readonly seen = new Map<number, number>();
  /** The last event, with its kind of moment; null once that moment was considered. */
  private last: Moment | null = null;
  private readonly writes: Writes | null = null;
  private readonly writeOdds: number = 1;
  private isAfterWrite = false;
  /** How often `sometimes` rules have become true. */
  private reached = 0;

  constructor(setting: Setting, draw: Draw, faults: TimedFault[]) {
    this.faults = faults;
    this.setting = setting;
    this.draw = draw;
    const all = Object.keys(setting.model) as FaultName[];
    this.kinds = draw(3) > 0 ? all : drawKinds(all, draw);
    this.windowUs = Math.floor(setting.durationUs * (setting.needsEnd ? FAULTY_SHARE : LATE_SHARE));
    this.left = this.kinds.length === 0 ? 0 : pick(draw, COUNTS);
    this.odds = pick(draw, ODDS);
    this.unaimedOfFour = pick(draw, [0, 1, 3]);
    this.fromUs = draw(3) === 0 ? 0 : this.upTo(this.windowUs / pick(draw, [1, 2, 4]));
    this.pace = paceFor(setting.pace, all);
    if (this.pace !== undefined) {
      [this.left, this.fromUs, this.unaimedOfFour] = [PACED_FAULTS, 0, 0];
      if (!this.kinds.some(this.pace.suits)) this.kinds = all;
      // The reply to a read can become stale too.
      this.writes = new Writes(({ type }) => type !== 'Connect');
    }
    if (setting.aimsAtWrites !== true || setting.isWrite === undefined) return;
    this.writes = new Writes(setting.isWrite);
    this.unaimedOfFour = 0;
    if (setting.repeats === undefined) this.writeOdds = pick(draw, WRITE_ODDS);
    else [this.left, this.fromUs] = [setting.repeats, 0];
  }

  /** Performs some events and injects faults between them. Returns false after the last fault. */
  aim(world: World): boolean {
    let count = 0;
    let goesOn = true;
    takeSteps(world.protocol, () => (goesOn = this.step(world)) && ++count < SLICE);
    return goesOn;
  }

  /** When the run ends. Most bugs show soon after their faults, so most runs end early. */
  endUs(): number {
    const { durationUs, needsEnd } = this.setting;
    if (needsEnd || !this.hasStruck || this.draw(4) === 0) return durationUs;
    return Math.min(durationUs, this.lastEndUs + Math.ceil(durationUs / 5));
  }

  private step(world: World): boolean {
    if (this.left === 0 || world.violation !== null) return false;
    const event = world.next();
    const { counters, readyAt } = world;
    const [now, nextUs] = [world.now - readyAt, world.nextTime() - readyAt];
    // A fault never shares its time with an event, so a timeline repeats the order exactly.
    if (nextUs > now + 1 && now + 1 < this.windowUs) {
      const { last } = this;
      this.last = null;
      if (last !== null && this.followRule(world, last.event)) return true;
      if (last !== null && this.consider(world, last, now + 1, this.isAfterWrite)) return true;
      const isDue = this.isUnaimed && now < this.fromUs && this.fromUs < nextUs;
      if (isDue && this.fromUs < this.windowUs && this.strike(world, null, this.fromUs))
        return true;
      const isAim = event !== null && nextUs < this.windowUs && event.kind !== EventKind.fault;
      const next = isAim ? { event, kind: kindOf(world, event) } : null;
      const isReply = next !== null && this.writes?.isReply(next.event) === true;
      if (next !== null && this.consider(world, next, nextUs - 1, isReply)) return true;
    }
    if (event === null || nextUs >= this.windowUs) return false;
    const { sent } = counters;
    const kind = kindOf(world, event);
    world.perform(event);
    if (event.kind !== EventKind.fault) {
      const isWriting = (world.nodes[event.actor]?.disk.writes.length ?? 0) > 0;
      this.last = { event, kind: mix(mix(kind, 1 + counters.sent - sent), Number(isWriting)) };
      this.isAfterWrite = this.writes?.after(world, event) === true && this.pace === undefined;
    }
    return true;
  }

  /** Whether a fault was aimed at a `sometimes` rule that has just become true. */
  private followRule(world: World, event: PendingEvent): boolean {
    const before = this.reached;
    this.reached = 0;
    for (const { monitor } of world.watchers) this.reached += monitor.reached ?? 0;
    if (this.reached === before || this.draw(2 + before) > 0) return false;
    return this.strike(world, event, world.now - world.readyAt + 1);
  }

  /** Whether a fault was aimed at this moment. */
  private consider(
    world: World,
    { event, kind: moment }: Moment,
    atUs: number,
    isAtWrite: boolean,
  ): boolean {
    if (atUs < this.fromUs) return false;
    const times = (this.seen.get(moment) ?? 0) + 1;
    this.seen.set(moment, times);
    return this.draw(this.oddsOf(times, atUs, isAtWrite)) === 0 && this.strike(world, event, atUs);
  }

  private oddsOf(times: number, atUs: number, isAtWrite: boolean): number {
    if (this.pace !== undefined) return this.pace.odds(times, isAtWrite);
    if (this.writes === null) return this.odds * times;
    if (isAtWrite) return this.writeOdds * (1 + times);
    const isRecovering =
      this.hasStruck && atUs >= this.lastEndUs && atUs < this.lastEndUs + RECOVERY_US;
    return this.odds * times * (isRecovering && times === 1 ? 1 : ELSEWHERE);
  }

  /** Injects a fault, usually at a node involved in the event. False if no node may be hit. */
  private strike(world: World, event: PendingEvent | null, atUs: number): boolean {
    const { draw, windowUs, pace, kinds } = this;
    const kind = pick(draw, pace && kinds.some(pace.suits) ? kinds.filter(pace.suits) : kinds);
    const targets = this.setting.model[kind] ?? [];
    const involved = [event?.actor, event?.from].map((i) => world.nodeIds[i ?? -1]);
    const near = involved.filter((one): one is string => targets.includes(one ?? ''));
    const isAny = event === null || draw(5) === 0;
    if (!isAny && near.length === 0) return false;
    const node = pick(draw, isAny ? targets : near);
    const replicas = replicasOf(node, targets);
    const isAlone = hitsOneNode(kind) || draw(3) > 0;
    let endUs = this.inject(world, kind, isAlone ? [node] : replicas, atUs);
    // A second, simultaneous fault hits the same node or its replicas.
    const otherKinds = this.kinds.filter((one) => one !== kind);
    const ending = otherKinds.filter(endsProcess);
    if (otherKinds.length > 0 && draw(2) === 0) {
      const second = pick(draw, ending.length > 0 && draw(2) === 0 ? ending : otherKinds);
      const allowed = this.setting.model[second] ?? [];
      const others = replicasOf(node, allowed).filter((other) => other !== node);
      const isSame = hitsOneNode(second) || others.length === 0 || draw(3) === 0;
      const hit = isSame ? allowed.filter((one) => one === node) : others;
      endUs = Math.max(endUs, this.inject(world, second, hit, atUs));
    }
    const laterUs = endUs + this.upTo((windowUs - endUs) / this.left);
    const meanwhileUs = atUs + this.upTo(endUs - atUs);
    this.isUnaimed = draw(4) < this.unaimedOfFour;
    this.fromUs =
      1 + pick(draw, this.isUnaimed ? [laterUs] : [atUs, meanwhileUs, endUs, endUs, laterUs]);
    if (this.setting.repeats !== undefined) this.fromUs = endUs + this.upTo(1000 * REPEAT_MS) + 1;
    if (pace !== undefined) this.fromUs = endUs + 1;
    if (pace?.keepsCounts !== true) this.seen.clear();
    this.left--;
    return true;
  }

  /** Returns the time at which the fault ends. */
  private inject(world: World, kind: FaultName, hit: readonly string[], atUs: number): number {
    const { model, nodes } = this.setting;
    const forUs = this.lengthOf(kind, this.windowUs - atUs);
    const draft = { kind, who: this.draw(0x10_0000), atUs, forUs };
    // Drops preparatory entries, such as a slow disk, that would start in the past.
    const all = entriesAt(draft, hit, model[kind] ?? [], nodes).filter((one) => one.atUs >= atUs);
    const entries = withOneLoss(all, this.faults);
    for (const entry of entries) scheduleTimed(world, entry);
    this.faults.push(...entries);
    this.hasStruck ||= entries.length > 0;
    const endUs = atUs + (entries.some((one) => 'forUs' in one) || endsProcess(kind) ? forUs : 0);
    this.lastEndUs = Math.max(this.lastEndUs, endUs);
    return endUs;
  }

  /** A fault's duration. Some are long, and the rest are log-uniform from 1 ms. */
  private lengthOf(kind: FaultName, restUs: number): number {
    const { draw } = this;
    const restMs = Math.max(1, Math.floor(restUs / 1000));
    if (this.setting.repeats !== undefined) return 1000 * (1 + draw(Math.min(restMs, REPEAT_MS)));
    if (this.pace?.suits(kind)) return 1000 * Math.min(restMs, this.pace.lengthMs(draw));
    const isLong = draw(8) < (endsProcess(kind) ? 1 : 5);
    const mostMs = isLong
      ? Math.ceil(Math.min(restMs, this.windowUs / 1000 / pick(draw, [1, 2, 4, 8])))
      : Math.min(restMs, 2 << draw(32 - Math.clz32(restMs)));
    return 1000 * (mostMs - draw(Math.ceil(mostMs / 2)));
  }

  /** A random time below this one, in whole milliseconds. */
  private upTo(us: number): number {
    return 1000 * this.draw(Math.max(1, Math.floor(us / 1000)));
  }
}

/** Events of the same type between the same programs are of one kind. */
function kindOf({ nodeIds }: World, { kind, actor, from, name, payload }: PendingEvent): number {
  const program = (one: number) => programOf(nodeIds[one] ?? '');
  return mixString(kind, `${program(actor)} ${program(from)} ${name || payloadType(payload)}`);
}
