/**
 * Timed runs of programs whose faults follow each other, each aimed at a step of a request. A run
 * costs about the same with one fault as with many, and each is another attempt.
 */
import { EventKind, type AnyMessage, type PendingEvent, type World } from '../../engine/index.ts';
import {
  drawKinds,
  endsProcess,
  isOnLinks,
  pick,
  programOf,
  replicasOf,
  withStalls,
} from '../../faults/index.ts';
import type { Draw, FaultName } from '../../faults/index.ts';
import { shapeOf, type PaceName } from '../shapes.ts';
import { Absence, absencesIn } from './absence.ts';
import { Aimer, type Gap } from './aimer.ts';
import { mildFirst } from './mild-first.ts';
import { Moments, roleOf, type Moment } from './moments.ts';
import { mildPace, paceFor, paces, type Pace } from './paces.ts';
import { timedStrategy, type TimedRun } from './timed.ts';

/** Only a member that stays away for long needs a snapshot or a full copy. */
const ABSENCE_ONE_IN = 2;
/** A second fault may hide the harm of the first, so some runs have none. */
const SINGLE_FAULTS_ONE_IN = 4;
/** An endless fault is the last of its run, and so costs all further attempts. */
const ENDLESS_ONE_IN = 3;
/** A leak grows only in a caller that does not restart. */
const SPARE_CALLERS_ONE_IN = 3;
/** The members of a cluster write to each other more often than its users do. */
const PEER_WRITE_ONE_IN = 8;
/** No event is sure to get a fault, or the steps after it would never get one. */
const MAX_CHANCE = 0.7;
const MAX_RARITY_FACTOR = 3;
/** A crash before a write is easier to survive than one that loses only the reply. */
const BEFORE_WRITE_ONE_IN = 4;
/** Two faults interact most at one node. */
const OTHER_NODE_ONE_IN = 3;
/** A restart loses what was held, and most holds should end in late messages. */
const RESTART_AFTER_HOLD_ONE_IN = 3;
/** Restarts are costly, but one replica that stays up hides what the others lose. */
const ALL_REPLICAS_ONE_IN = 6;
/** Keeps every variant of a fault possible; see `variantOf`. */
const ANY_VARIANT_ONE_IN = 5;

const SOURCE = 'faults between the steps of requests (Schism)';

export const mildRuns = timedStrategy('paced', SOURCE, (run) =>
  new Pacer(allowingStalls(run), true).play(),
);

const usualRuns = timedStrategy('paced', SOURCE, (run) => {
  const { testsServer, repeats } = run.setting;
  const mayBeAbsent = testsServer && repeats === undefined && absencesIn(run.setting).length > 0;
  if (mayBeAbsent && run.draw(ABSENCE_ONE_IN) === 0) return new Absence(run).play();
  return new Pacer(allowingStalls(run), false).play();
});

export const paced = mildFirst(mildRuns, usualRuns);

function allowingStalls(run: TimedRun): TimedRun {
  const { model, isWrite } = run.setting;
  return isWrite ? { ...run, setting: { ...run.setting, model: withStalls(model) } } : run;
}

/** Each may be a restart, which costs a service more than the rest of its run. */
const FAULTS = 20;
/** A fault comes at the latest this long after the last one, because a program may be idle. */
const PATIENCE_US = 2_500_000;
/** Programs reconnect and retry within this time of a fault's end. */
const RECOVERY_US = 1_000_000;
/** Without an event for this long, the programs are idle. */
const IDLE_US = 600_000;
/** The time that the faults of a run need. A longer run has them anywhere, and some last longer. */
const SPAN_US = 10_000_000;
/** A server has done a write by then. */
const WRITE_US = 20_000;
/** Any later fault may free a caller that waits for ever, so no fault follows one of these. */
const ENDLESS: readonly FaultName[] = ['destroy', 'blackhole'];
/** Programs have connected to their servers by then. */
const START_US = 400_000;
const HOLDING: readonly FaultName[] = ['stall', 'partition'];

interface PlannedFault {
  readonly kind: FaultName;
  readonly node: string;
  readonly atUs: number;
  readonly forUs: number;
  readonly restUs?: number;
}

class Pacer extends Aimer {
  private readonly pace: Pace;
  private readonly kinds: readonly FaultName[];
  /** The kinds of second faults. */
  private readonly beside: readonly FaultName[];
  private readonly moments: Moments;
  /** From this time on, the next server that gets a write gets the run's last fault. */
  private readonly final: Pick<PlannedFault, 'kind' | 'atUs'> | null = null;
  /** Then callers keep what a restart would reset, such as leaked connections. */
  private readonly sparesCallers: boolean;
  /** The nodes whose clocks will be slightly wrong for as long as the run has faults. */
  private readonly toSkew: string[];
  /** No fault is aimed at an earlier event. */
  private fromUs: number;
  /** When the last fault ends, and the last second one. */
  private overUs = 0;
  private besideUntilUs = 0;
  /** The next fault, if its time does not depend on the events. */
  private planned: PlannedFault | null = null;
  private lastEvent: PendingEvent | null = null;
  private last: PlannedFault | null = null;
  /** When the messages of the recovery arrived, from the start of the last fault. */
  private recoveryUs: number[] = [];

  constructor(run: TimedRun, isMild: boolean) {
    super(run);
    const { setting, draw, worldSeed } = run;
    const allowed = Object.keys(setting.model) as FaultName[];
    const all = isMild ? allowed.filter(mildPace.suits) : allowed;
    const wanted = shapeOf(worldSeed).pace ?? pick(draw, Object.keys(paces) as PaceName[]);
    const pace = (this.pace = isMild ? mildPace : paceFor(wanted, all));
    const hasSkew = pace === mildPace || (wanted === 'flapping' && setting.isWrite !== undefined);
    this.toSkew = hasSkew ? [...(setting.model.clock ?? [])] : [];
    const ending = all.filter((kind) => !ENDLESS.includes(kind));
    const suits = (kind: FaultName) => pace.suits(kind) || this.isHungDisk(kind);
    const suited = [ending.filter(suits), ending].find(({ length }) => length > 0) ?? all;
    this.kinds = drawKinds(suited, draw);
    const others = all.filter((kind) => ![...suited, ...ENDLESS, 'delay'].includes(kind));
    this.beside = draw(SINGLE_FAULTS_ONE_IN) === 0 ? [] : drawKinds(others, draw);
    this.moments = new Moments(setting.isWrite);
    this.left = all.length === 0 ? 0 : (setting.repeats ?? FAULTS);
    // A start has many new kinds of events, which would get the first fault of every run.
    const startUs = draw(2) * START_US + this.upTo(this.windowUs - SPAN_US);
    this.fromUs = setting.repeats === undefined ? startUs : 0;
    const endless = ENDLESS.filter((kind) => all.includes(kind));
    if (endless.length > 0 && draw(ENDLESS_ONE_IN) === 0)
      this.final = {
        kind: pick(draw, endless),
        atUs: this.windowUs / 6 + this.upTo(this.windowUs / 3),
      };
    const victims = new Set(
      this.kinds
        .filter(endsProcess)
        .flatMap((kind) => setting.model[kind] ?? [])
        .map(programOf),
    );
    this.sparesCallers = victims.size > 1 && draw(SPARE_CALLERS_ONE_IN) === 0;
  }

  private isHungDisk(kind: FaultName): boolean {
    return kind === 'disk' && this.pace === paces.held && this.setting.testsServer;
  }

  protected injectsIn(world: World, gap: Gap): boolean {
    const { nowUs, nextUs, next } = gap;
    if (this.skewsClock(world, nowUs + 1)) return true;
    const endUs = Math.min(nextUs, this.windowUs);
    if (this.followsRule(world) && this.aimAt(world, this.lastEvent, nowUs + 1)) return true;
    const repeats = this.setting.repeats !== undefined;
    const planned = (this.planned ??= repeats ? null : this.faultBeforeTimer(gap));
    const latestUs = this.fromUs + (repeats ? IDLE_US : PATIENCE_US);
    const atUs = Math.max(planned?.atUs ?? latestUs, nowUs + 1);
    if (planned !== null) return atUs < endUs && this.injectMain(world, { ...planned, atUs });
    if (atUs < endUs) return this.aimAt(world, null, atUs);
    if (next === null || next.kind === EventKind.fault) return false;
    if (nextUs <= this.fromUs || nextUs >= this.windowUs) return false;
    const moment = this.moments.before(world, next);
    if (this.final !== null && nextUs > this.final.atUs) {
      const { kind } = this.final;
      const node = world.nodeIds[next.actor] ?? '';
      const targets = this.setting.model[kind] ?? [];
      if (moment.role !== 'write' || !targets.includes(node)) return false;
      if (targets.includes(world.nodeIds[next.from] ?? '') && this.draw(PEER_WRITE_ONE_IN) > 0)
        return false;
      return this.injectMain(world, { kind, node, atUs: nextUs - 1, forUs: 1000 });
    }
    const isChosen = this.draw(10_000) < 10_000 * this.chanceOf(moment, next.at);
    if (!isChosen || !this.aimAt(world, next, nextUs - 1)) return false;
    moment.strikes++;
    return true;
  }

  protected perform(world: World, event: PendingEvent): void {
    const { last, overUs } = this;
    if (event.kind === EventKind.fault) this.moments.interrupt();
    else {
      const { role } = this.moments.learn(world, event);
      const atUs = event.at - world.readyAt;
      if (last !== null && role !== 'other' && atUs > overUs && atUs < overUs + RECOVERY_US)
        this.recoveryUs.push(atUs - last.atUs);
      this.lastEvent = event;
    }
    world.perform(event);
  }

  private skewsClock(world: World, atUs: number): boolean {
    const node = this.toSkew.shift();
    const forUs = 1000 * Math.floor((this.windowUs - atUs) / 1000);
    if (node === undefined || forUs === 0) return false;
    const who = this.draw(0x10_0000);
    this.inject(world, { kind: 'clock', who, atUs, forUs, isSlight: true }, [node]);
    return true;
  }

  /** A kind of event gets its share however often it occurs, and less after each fault at it. */
  private chanceOf(moment: Moment, atUs: number): number {
    const { weights, waitUs, novelty } = this.pace;
    if (moment.times === 0) return (novelty * weights[moment.role]) / weights.written;
    const weightOf = (one: Moment) => weights[roleOf(one)] / (1 + 2 * one.strikes);
    // Until the first requests are known, timers must not take all faults.
    let sum = this.last === null ? weights.midway / 2 : 0;
    for (const one of this.moments.all.values())
      if (one === moment || atUs - one.lastUs < PATIENCE_US * one.times) sum += weightOf(one);
    return Math.min(
      MAX_CHANCE,
      (weightOf(moment) / sum) * Math.min(MAX_RARITY_FACTOR, (atUs - moment.lastUs) / waitUs),
    );
  }

  /** The last fault again, timed so that the timer that ends an idle time fires in the recovery. */
  private faultBeforeTimer({ nowUs, nextUs, next }: Gap): PlannedFault | null {
    const { draw, last, pace } = this;
    if (last === null || next?.kind !== EventKind.timer || nextUs - nowUs < IDLE_US) return null;
    const fitting = this.recoveryUs.filter((us) => nextUs - us > Math.max(nowUs, this.fromUs));
    if (fitting.length === 0 || nextUs >= this.windowUs || draw(4) >= pace.beforeTimerOfFour)
      return null;
    return { ...last, atUs: nextUs - pick(draw, fitting), restUs: PATIENCE_US };
  }

  /** Injects a fault at a node involved in the event. False if none may be hit. */
  private aimAt(world: World, event: PendingEvent | null, atUs: number): boolean {
    const { draw, pace, setting, windowUs } = this;
    const choices = this.kinds.flatMap((kind) => {
      const targets = setting.model[kind] ?? [];
      const near =
        event === null
          ? targets
          : victimsAt(event, kind, this.moments).map((i) => world.nodeIds[i] ?? '');
      const isSpared = (node: string) =>
        this.sparesCallers &&
        event !== null &&
        endsProcess(kind) &&
        this.moments.isCaller(world.nodeIds.indexOf(node));
      return near.flatMap((node) =>
        targets.includes(node) && !isSpared(node) ? [{ kind, node }] : [],
      );
    });
    if (choices.length === 0) return false;
    const stretch = pace === paces.held ? pick(draw, [1, Math.ceil(windowUs / SPAN_US)]) : 1;
    const fault = { ...pick(draw, choices), atUs, forUs: 1000 * stretch * pace.lengthMs(draw) };
    if (event !== null && this.losesReply(world, event, fault)) return true;
    this.injectMain(world, fault);
    if (this.beside.length > 0 && atUs > this.besideUntilUs) this.injectSecond(world, fault);
    return true;
  }

  /** A server syncs a write and replies in one step, so its reply is held until it goes down. */
  private losesReply(world: World, event: PendingEvent, fault: PlannedFault): boolean {
    const { node, atUs } = fault;
    const kind = HOLDING.find((one) => this.setting.model[one]?.includes(node));
    const isWrite = this.moments.before(world, event).role === 'write';
    const isServer = world.nodeIds[event.actor] === node && endsProcess(fault.kind);
    if (kind === undefined || !isWrite || !isServer || this.draw(BEFORE_WRITE_ONE_IN) === 0)
      return false;
    this.hit(world, { kind, node, atUs, forUs: 2 * WRITE_US });
    this.planned = { ...fault, atUs: atUs + WRITE_US };
    return true;
  }

  private injectMain(world: World, fault: PlannedFault): true {
    const { state = null } = world.nodes[world.nodeIds.indexOf(fault.node)] ?? {};
    const costs = state && world.protocol.costs?.(state);
    this.left -= costs && endsProcess(fault.kind) ? costs.restart : 1;
    if (ENDLESS.includes(fault.kind)) this.left = 0;
    this.overUs = this.hit(world, fault);
    const restUs = fault.restUs ?? 1000 * pick(this.draw, this.pace.restsMs);
    this.fromUs = Math.max(this.fromUs, this.overUs + restUs + 1);
    this.last = fault;
    this.planned = null;
    this.recoveryUs = [];
    return true;
  }

  /** Adds a second fault: a restart that loses what was held, or one that lasts meanwhile. */
  private injectSecond(world: World, first: PlannedFault): void {
    const { draw } = this;
    const kind = pick(draw, this.beside);
    const targets = this.setting.model[kind] ?? [];
    const isSame =
      targets.includes(first.node) && (!isOnLinks(kind) || draw(OTHER_NODE_ONE_IN) > 0);
    const node = isSame ? first.node : pick(draw, targets);
    if (!paces.cut.suits(kind)) {
      const forUs = Math.max(first.forUs, RECOVERY_US / 2 + this.upTo(RECOVERY_US));
      this.besideUntilUs = this.hit(world, { ...first, kind, node, forUs });
    } else if (draw(RESTART_AFTER_HOLD_ONE_IN) === 0) {
      const forUs = 1000 * paces.cut.lengthMs(draw);
      this.planned = { kind, node, atUs: this.overUs - 1000, forUs };
    }
  }

  /** Returns the time at which the fault ends. */
  private hit(world: World, { kind, node, atUs, forUs }: PlannedFault): number {
    const { draw, setting, windowUs } = this;
    const leftUs = 1000 * Math.max(1, Math.floor((windowUs - atUs) / 1000));
    const targets = setting.model[kind] ?? [];
    const who = targets.length * variantOf(kind, draw);
    const isAlone = !endsProcess(kind) || draw(ALL_REPLICAS_ONE_IN) > 0;
    const nodes = isAlone ? [node] : replicasOf(node, targets);
    const holds = this.isHungDisk(kind);
    return this.inject(world, { kind, who, atUs, forUs: Math.min(forUs, leftUs), holds }, nodes);
  }
}

/** Most partitions cut one node off. Most clocks go back, as a jump forwards resembles a pause. */
function variantOf(kind: FaultName, draw: Draw): number {
  const any = draw(0x1_0000);
  if (draw(ANY_VARIANT_ONE_IN) === 0) return any;
  return kind === 'partition' ? 0 : kind === 'clock' ? 2 * any : any;
}

/** The nodes at which a fault of this kind affects the event. The likelier one is repeated. */
function victimsAt(
  { actor, from, payload }: PendingEvent,
  kind: FaultName,
  { callees }: Moments,
): number[] {
  // A message arrives although its sender is paused or stalled.
  if (from < 0 || kind === 'pause' || kind === 'stall') return [actor, actor, actor, actor];
  if (!isOnLinks(kind)) return [actor, actor, from, from];
  // While a caller is cut off, its rivals go on.
  if ((payload as AnyMessage).stream?.up !== true) return [actor, actor, actor, from];
  const callee = callees.get(actor) ?? from;
  return [actor, from, callee, callee];
}
