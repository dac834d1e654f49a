/**
 * Timed runs whose faults are aimed at events: a fault begins one microsecond before or after an
 * event, at a node that takes part in it. That reaches windows which a random time almost never
 * meets: between a request and its answer, inside a handshake, between two writes, just before a
 * timer. Every kind of event gets about the same share, so heartbeats do not crowd out what happens
 * once. After a fault all kinds count as new, which aims the next fault at the recovery.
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
} from '../../faults/index.ts';
import type { Draw, FaultName, TimedFault } from '../../faults/index.ts';
import { UnderSearch } from '../arm.ts';
import { runUntil, SLICE, timedArm, type Setting } from './timed.ts';

export const aimed = timedArm(
  'aimed',
  'faults just before and after events (Schism), after Alagappan et al., PACE, OSDI 2016',
  function* ({ context, setting, worldSeed, draw, watch }) {
    const aimer = new Aimer(setting, draw);
    const requests = setting.drawRequests(aimer.windowUs, draw);
    const full = setting.durationUs;
    const world = context.withTimeline(worldSeed, { faults: requests, durationUs: full });
    const own = world.director;
    world.director = new UnderSearch(own);
    watch?.(world);
    while (world.counters.events < setting.maxEvents && aimer.aim(world)) yield;
    const { faults } = aimer;
    world.director = own;
    if (faults.length > 0) {
      // From here on the run knows that no more faults will come, as a timeline would tell it.
      const rest = new Timeline([]);
      rest.begin(world);
      world.director = new UnderSearch(own).replacedBy(rest);
    }
    yield* runUntil(world, aimer.endUs(), setting.maxEvents);
    const all = [...requests, ...faults].toSorted((a, b) => a.atUs - b.atUs);
    const timeline = { faults: all, durationUs: full };
    return {
      events: world.counters.events,
      violation: world.violation,
      world,
      worldSeed,
      timeline,
    };
  },
);

/** How many faults a run has. */
const COUNTS = [1, 1, 1, 2, 2, 2, 3, 3, 4, 5];
/** The first event of a kind is chosen once in this many times; the nth one n times less often. */
const ODDS = [6, 16, 40, 100];
/** Without a rule about the end, faults may come almost until then. */
const LATE_SHARE = 0.95;

class Aimer {
  readonly faults: TimedFault[] = [];
  /** All faults are over by then. */
  readonly windowUs: number;
  private readonly setting: Setting;
  private readonly draw: Draw;
  private readonly kinds: readonly FaultName[];
  private left: number;
  private odds: number;
  /** No fault is aimed at an earlier event. */
  private fromUs = 0;
  private lastEndUs = 0;
  /** By kind of moment: how often it has come since the last fault. */
  private readonly seen = new Map<number, number>();
  /** The last event, with its kind of moment; null once that moment was considered. */
  private last: { readonly event: PendingEvent; readonly kind: number } | null = null;

  constructor(setting: Setting, draw: Draw) {
    this.setting = setting;
    this.draw = draw;
    this.kinds = drawKinds(Object.keys(setting.model) as FaultName[], draw);
    this.windowUs = Math.floor(setting.durationUs * (setting.needsEnd ? FAULTY_SHARE : LATE_SHARE));
    this.left = this.kinds.length === 0 ? 0 : pick(draw, COUNTS);
    this.odds = pick(draw, ODDS);
    this.fromUs = draw(2) === 0 ? 0 : this.upTo(this.windowUs / pick(draw, [1, 4, 16]));
  }

  /** Performs some events and injects faults between them. False: no more faults will come. */
  aim(world: World): boolean {
    let count = 0;
    let goesOn = true;
    takeSteps(world.protocol, () => (goesOn = this.step(world)) && ++count < SLICE);
    return goesOn;
  }

  /** When the run ends. Most bugs show soon after their faults, so most runs end early. */
  endUs(): number {
    const { durationUs, needsEnd } = this.setting;
    if (needsEnd || this.faults.length === 0 || this.draw(4) === 0) return durationUs;
    return Math.min(durationUs, this.lastEndUs + Math.ceil(durationUs / 5));
  }

  private step(world: World): boolean {
    if (this.left === 0 || world.violation !== null) return false;
    const event = world.next();
    const { now, counters } = world;
    const nextUs = world.nextTime();
    // A fault never shares its time with an event, so a timeline repeats the order exactly.
    if (nextUs > now + 1 && now + 1 < this.windowUs) {
      const { last } = this;
      this.last = null;
      if (last !== null && this.consider(world, last.event, last.kind, now + 1)) return true;
      const isAim = event !== null && nextUs < this.windowUs && event.kind !== EventKind.fault;
      if (isAim && this.consider(world, event, kindOf(world, event), nextUs - 1)) return true;
    }
    if (event === null || nextUs >= this.windowUs) return false;
    const { sent } = counters;
    const kind = kindOf(world, event);
    world.perform(event);
    if (event.kind !== EventKind.fault) {
      const isWriting = (world.nodes[event.actor]?.disk.writes.length ?? 0) > 0;
      this.last = { event, kind: mix(mix(kind, 1 + counters.sent - sent), Number(isWriting)) };
    }
    return true;
  }

  /** Whether a fault was aimed at this moment. */
  private consider(world: World, event: PendingEvent, moment: number, atUs: number): boolean {
    if (atUs < this.fromUs) return false;
    const { draw, setting } = this;
    const times = (this.seen.get(moment) ?? 0) + 1;
    this.seen.set(moment, times);
    if (draw(this.odds * times) !== 0) return false;
    const kind = pick(draw, this.kinds);
    const targets = setting.model[kind] ?? [];
    const hit = this.victims(world, event, kind, targets);
    if (hit.length === 0) return false;
    const forUs = this.lengthOf(kind, this.windowUs - atUs);
    const draft = { kind, who: draw(0x10_0000), atUs, forUs };
    // What would have to begin in the past only prepares a fault at a random time.
    const entries = entriesAt(draft, hit, targets, setting.nodes).filter((one) => one.atUs >= atUs);
    for (const entry of entries) scheduleTimed(world, entry);
    this.faults.push(...entries);
    const endUs = atUs + (entries.some((one) => 'forUs' in one) || endsProcess(kind) ? forUs : 0);
    this.lastEndUs = Math.max(this.lastEndUs, endUs);
    this.fromUs =
      pick(draw, [atUs, atUs, endUs, endUs, atUs + this.upTo(this.windowUs - atUs)]) + 1;
    this.odds = pick(draw, ODDS.slice(0, 3));
    this.seen.clear();
    this.left--;
    return true;
  }

  /** Mostly a node that takes part in the event; sometimes its replicas, or any other. */
  private victims(
    { nodeIds }: World,
    { actor, from }: PendingEvent,
    kind: FaultName,
    targets: readonly string[],
  ): string[] {
    const { draw } = this;
    const involved = [actor, actor, from].flatMap((one) => nodeIds[one] ?? []);
    const near = involved.filter((node) => targets.includes(node));
    if (draw(5) === 0) return [pick(draw, targets)];
    if (near.length === 0) return [];
    const node = pick(draw, near);
    if (hitsOneNode(kind) || draw(3) > 0) return [node];
    return replicasOf(node, targets).filter((other) => other === node || draw(4) > 0);
  }

  /** Half of them are long. The others spread evenly over the orders of magnitude from 1 ms. */
  private lengthOf(kind: FaultName, restUs: number): number {
    const restMs = Math.max(1, Math.floor(restUs / 1000));
    if (this.draw(4) < (endsProcess(kind) ? 1 : 2)) {
      return 1000 * (restMs - this.draw(Math.ceil(restMs * 0.75)));
    }
    const mostMs = Math.min(restMs, 2 << this.draw(32 - Math.clz32(restMs)));
    return 1000 * (mostMs - this.draw(Math.ceil(mostMs / 2)));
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
