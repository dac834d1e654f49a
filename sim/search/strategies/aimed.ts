/**
 * Timed runs whose faults begin one microsecond before or after an event, at a node involved in it.
 * That hits windows which a random time almost never does: between a request and its response,
 * inside a handshake, between two writes, just before a timer. Every kind of event gets about the
 * same share, so heartbeats do not crowd out rare events. After a fault all kinds count as new,
 * which aims the next fault at the recovery. In every other run, a fault also hits the moment at
 * which a `sometimes` rule becomes true.
 */
import { EventKind, mix, type PendingEvent, type World } from '../../engine/index.ts';
import { drawKinds, endsProcess, hitsOneNode, pick, replicasOf } from '../../faults/index.ts';
import type { FaultName } from '../../faults/index.ts';
import { Aimer, kindOf, type Gap } from './aimer.ts';
import { timedStrategy, type TimedRun } from './timed.ts';

/** Swarm testing: one kind of fault may hide the harm of another. */
const FEWER_KINDS_ONE_IN = 3;
/** Some windows are far from any event. */
const UNAIMED_OF_FOUR = [0, 1, 3];
/** At the start all kinds of events are new, and would get the faults of every run. */
const FROM_START_ONE_IN = 3;
const START_DIVISORS = [1, 2, 4];
/** The node that an event depends on need not take part in it. */
const ANY_NODE_ONE_IN = 5;
/** One replica that stays up hides what the others lose. */
const ALL_REPLICAS_ONE_IN = 3;
/** Replication survives single faults. One pair is an isolated leader whose replicas crash. */
const SECOND_FAULT_ONE_IN = 2;
const SECOND_ENDS_PROCESS_ONE_IN = 2;
const SECOND_AT_SAME_NODE_ONE_IN = 3;
/** A restart does its harm at once, but other faults must outlast a timeout. */
const LONG_RESTARTS_OF_EIGHT = 1;
const LONG_OTHERS_OF_EIGHT = 5;
const LENGTH_DIVISORS = [1, 2, 4, 8];

export const aimed = timedStrategy(
  'aimed',
  'faults just before and after events (Schism), after Alagappan et al., PACE, OSDI 2016',
  (run) => new AtAnyEvent(run).play(),
);

/** The maximum faults of a run. Each is another attempt, and adds little to the run's cost. */
const COUNTS = [1, 2, 4, 8, 24, 24];
/** The nth event of a kind is chosen with probability 1 / (n × odds). */
const ODDS = [3, 6, 12, 24];

class AtAnyEvent extends Aimer {
  private readonly kinds: readonly FaultName[];
  private readonly odds: number;
  /** How many faults in four come at a random time, for windows far from any event. */
  private readonly unaimedOfFour: number;
  private isUnaimed = false;
  /** No fault is aimed at an earlier event. */
  private fromUs: number;
  /** By kind of moment: how often it has occurred since the last fault. */
  private readonly seen = new Map<number, number>();
  /** The last event, with its kind of moment; null once that moment was considered. */
  private last: { readonly event: PendingEvent; readonly kind: number } | null = null;

  constructor(run: TimedRun) {
    super(run);
    const { setting, draw } = run;
    const all = Object.keys(setting.model) as FaultName[];
    this.kinds = draw(FEWER_KINDS_ONE_IN) > 0 ? all : drawKinds(all, draw);
    this.left = this.kinds.length === 0 ? 0 : pick(draw, COUNTS);
    this.odds = pick(draw, ODDS);
    this.unaimedOfFour = pick(draw, UNAIMED_OF_FOUR);
    this.fromUs =
      draw(FROM_START_ONE_IN) === 0 ? 0 : this.upTo(this.windowUs / pick(draw, START_DIVISORS));
  }

  protected injectsIn(world: World, { nowUs, nextUs, next }: Gap): boolean {
    const { last, fromUs, windowUs } = this;
    this.last = null;
    if (last !== null) {
      if (this.followsRule(world) && this.aimAt(world, last.event, nowUs + 1)) return true;
      if (this.consider(world, last.event, last.kind, nowUs + 1)) return true;
    }
    const isDue = this.isUnaimed && nowUs < fromUs && fromUs < Math.min(nextUs, windowUs);
    if (isDue && this.aimAt(world, null, fromUs)) return true;
    const isAim = next !== null && nextUs < windowUs && next.kind !== EventKind.fault;
    return isAim && this.consider(world, next, kindOf(world, next), nextUs - 1);
  }

  protected perform(world: World, event: PendingEvent): void {
    const { counters } = world;
    const { sent } = counters;
    const kind = kindOf(world, event);
    world.perform(event);
    if (event.kind === EventKind.fault) return;
    const isWriting = (world.nodes[event.actor]?.disk.writes.length ?? 0) > 0;
    this.last = { event, kind: mix(mix(kind, 1 + counters.sent - sent), Number(isWriting)) };
  }

  /** Whether a fault was aimed at this moment. */
  private consider(world: World, event: PendingEvent, moment: number, atUs: number): boolean {
    if (atUs < this.fromUs) return false;
    const times = (this.seen.get(moment) ?? 0) + 1;
    this.seen.set(moment, times);
    return this.draw(this.odds * times) === 0 && this.aimAt(world, event, atUs);
  }

  /** Injects a fault, usually at a node involved in the event. False if no node may be hit. */
  private aimAt(world: World, event: PendingEvent | null, atUs: number): boolean {
    const { draw, windowUs } = this;
    const kind = pick(draw, this.kinds);
    const targets = this.setting.model[kind] ?? [];
    const involved = [event?.actor, event?.from].map((i) => world.nodeIds[i ?? -1]);
    const near = involved.filter((one): one is string => targets.includes(one ?? ''));
    const isAny = event === null || draw(ANY_NODE_ONE_IN) === 0;
    if (!isAny && near.length === 0) return false;
    const node = pick(draw, isAny ? targets : near);
    const replicas = replicasOf(node, targets);
    const isAlone = hitsOneNode(kind) || draw(ALL_REPLICAS_ONE_IN) > 0;
    let endUs = this.hit(world, kind, isAlone ? [node] : replicas, atUs);
    // A second, simultaneous fault hits the same node or its replicas.
    const otherKinds = this.kinds.filter((one) => one !== kind);
    const ending = otherKinds.filter(endsProcess);
    if (otherKinds.length > 0 && draw(SECOND_FAULT_ONE_IN) === 0) {
      const second = pick(
        draw,
        ending.length > 0 && draw(SECOND_ENDS_PROCESS_ONE_IN) === 0 ? ending : otherKinds,
      );
      const allowed = this.setting.model[second] ?? [];
      const others = replicasOf(node, allowed).filter((other) => other !== node);
      const isSame =
        hitsOneNode(second) || others.length === 0 || draw(SECOND_AT_SAME_NODE_ONE_IN) === 0;
      const hit = isSame ? allowed.filter((one) => one === node) : others;
      endUs = Math.max(endUs, this.hit(world, second, hit, atUs));
    }
    const laterUs = endUs + this.upTo((windowUs - endUs) / this.left);
    const meanwhileUs = atUs + this.upTo(endUs - atUs);
    this.isUnaimed = draw(4) < this.unaimedOfFour;
    this.fromUs =
      1 + pick(draw, this.isUnaimed ? [laterUs] : [atUs, meanwhileUs, endUs, endUs, laterUs]);
    this.seen.clear();
    this.left--;
    return true;
  }

  private hit(world: World, kind: FaultName, nodes: readonly string[], atUs: number): number {
    const forUs = this.lengthOf(kind, this.windowUs - atUs);
    return this.inject(world, { kind, who: this.draw(0x10_0000), atUs, forUs }, nodes);
  }

  /** A fault's duration. Some are long, and the rest are log-uniform from 1 ms. */
  private lengthOf(kind: FaultName, restUs: number): number {
    const { draw } = this;
    const restMs = Math.max(1, Math.floor(restUs / 1000));
    const isLong = draw(8) < (endsProcess(kind) ? LONG_RESTARTS_OF_EIGHT : LONG_OTHERS_OF_EIGHT);
    const mostMs = isLong
      ? Math.ceil(Math.min(restMs, this.windowUs / 1000 / pick(draw, LENGTH_DIVISORS)))
      : Math.min(restMs, 2 << draw(32 - Math.clz32(restMs)));
    return 1000 * (mostMs - draw(Math.ceil(mostMs / 2)));
  }
}
