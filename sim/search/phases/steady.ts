/**
 * Begins a run with steady work. Early faults keep most runs from finishing more than a few
 * operations, so they miss races between transactions, and recoveries that start at a checkpoint.
 */
import { ChoiceClass, EventKind, mixString, valueOf } from '../../engine/index.ts';
import type { PendingEvent, World } from '../../engine/index.ts';
import { liesAbout } from '../../faults/index.ts';
import { suspicion } from './actions.ts';
import type { Chooser } from './chooser.ts';
import type { Deliveries } from './deliveries.ts';
import { typeOf } from './filter.ts';
import { leadershipOf } from './leadership.ts';
import { steadySettings, type Settings } from './settings.ts';

/** One in this many types of message restarts the forgetful node, and later arrives twice. */
const TYPES = 3;
/** The steady part finishes between this many operations and twice as many. */
const OPERATIONS = 5;
/** The most scripted requests that one node gets at once. */
const REQUESTS = 6;

export interface SteadyPlan {
  /** The most events in each part of the run. */
  readonly steady: number;
  readonly faulty: number;
  /** The steady part ends at a decision, if there is a leader. */
  readonly awaitsDecision: boolean;
}

export class Steady {
  private readonly chooser: Chooser;
  private readonly deliveries: Deliveries;
  private readonly world: World;
  private readonly later: Settings;
  private readonly plan: SteadyPlan;
  /** How often a quiet cluster gets scripted requests, in percent. */
  private readonly scripted: number;
  private progress: number | null = null;
  /** The event at which the present part ends at the latest. */
  private until: number;
  private operations: number;
  /** The node that restarts and then gets old messages again. Most runs name none that exists. */
  private readonly forgetful: number;
  /** The types of the messages of the steady part. */
  private readonly usual = new Set<string>();

  constructor(chooser: Chooser, deliveries: Deliveries, world: World, plan: SteadyPlan) {
    this.chooser = chooser;
    this.deliveries = deliveries;
    this.world = world;
    this.later = chooser.settings;
    this.plan = plan;
    this.scripted = 10 + 20 * chooser.below(3);
    this.until = world.eventIndex + plan.steady;
    this.operations = world.clients.length + OPERATIONS + chooser.below(OPERATIONS);
    this.forgetful = chooser.below(3 * world.nodes.length);
    chooser.settings = steadySettings(this.later, chooser);
  }

  /** Ends the steady part when its work is done. Returns whether a new phase must begin. */
  advance(): boolean {
    const { chooser, later, world } = this;
    const isLate = world.eventIndex >= this.until;
    if (chooser.settings === later || (this.operations > 0 && !isLate)) return false;
    const { leader, progress } = leadershipOf(world, []);
    const interrupts = this.plan.awaitsDecision && leader >= 0 && !isLate;
    if (interrupts && progress === (this.progress ??= progress)) return false;
    chooser.settings = later;
    this.until = world.eventIndex + this.plan.faulty;
    if (!interrupts) return true;
    // An election begins while only one node knows of the latest decision.
    this.deliveries.holdAll();
    chooser.planned.push(() => suspicion(chooser, [leader]));
    return false;
  }

  get isRunOver(): boolean {
    return this.world.eventIndex > this.until;
  }

  /** What a quiet cluster does next. Time passes only while all clients wait. -1: any action. */
  work(): number {
    const { chooser, deliveries } = this;
    if (chooser.settings === this.later) return -1;
    let choice = chooser.percent(this.scripted) ? this.requests() : -1;
    if (choice < 0 && chooser.percent(85)) choice = this.invoke();
    if (choice < 0 && chooser.percent(85)) choice = deliveries.release(() => true);
    if (choice < 0) choice = this.invoke();
    return choice < 0 ? this.earliestTimer() : choice;
  }

  /** The choice to make in place of a delivery. */
  disturb(choice: number): number {
    const { chooser, deliveries, usual } = this;
    const event = choice < 0 ? null : chooser.choices.at(choice);
    if (event?.kind !== EventKind.message) return choice;
    if (chooser.settings === this.later) {
      // The messages of a recovery are few, so each gets a lie of its own.
      const lie = usual.has(typeOf(event))
        ? null
        : deliveries.forge(event, chooser.below(liesAbout));
      return lie ?? (this.isSelected(event) ? deliveries.repeat(event) : null) ?? choice;
    }
    usual.add(typeOf(event));
    if (event.actor !== this.forgetful) return choice;
    return this.restartBefore(event) ?? deliveries.keepCopy(event) ?? choice;
  }

  private isSelected(event: PendingEvent): boolean {
    return valueOf(mixString(~this.chooser.salt, typeOf(event)), TYPES) === 0;
  }

  private invoke(): number {
    const { chooser } = this;
    const invokes = (i: number) => chooser.choices.at(i)?.kind === EventKind.invoke;
    const choice = chooser.pick(ChoiceClass.client, invokes);
    if (choice < 0) return -1;
    this.operations--;
    if (chooser.percent(chooser.settings.pipeline)) chooser.planned.push(() => this.invoke());
    return choice;
  }

  /** Several scripted requests meet at one node, such as two changes of its configuration. */
  private requests(): number {
    const { chooser, world } = this;
    const { choices } = chooser;
    const node = chooser.below(world.nodes.length);
    const request = () =>
      chooser.pick(ChoiceClass.client, (i) => choices.at(i) === null && choices.actor(i) === node);
    for (let i = chooser.below(REQUESTS); i >= 0; i--) chooser.planned.push(request);
    const choice = chooser.nextPlanned();
    if (choice >= 0 && world.clients.length === 0) this.operations--;
    return choice;
  }

  private earliestTimer(): number {
    const { choices } = this.chooser;
    let [earliest, earliestAt] = [-1, Infinity];
    const end = choices.startOf(ChoiceClass.restart);
    for (let i = choices.startOf(ChoiceClass.client); i < end; i++) {
      const at = choices.at(i)?.at ?? Infinity;
      if (at < earliestAt) [earliest, earliestAt] = [i, at];
    }
    return earliest;
  }

  /** An old message may rebuild part of what the node has lost, and so hide the loss. */
  private restartBefore(event: PendingEvent): number | null {
    const { chooser, deliveries } = this;
    if (!this.isSelected(event)) return null;
    const isThere = (i: number) => chooser.choices.actor(i) === event.actor;
    const isOlder = ({ from, actor, cause }: PendingEvent) =>
      from === event.from && actor === event.actor && cause < event.cause;
    const crash = chooser.pick(ChoiceClass.crash, isThere);
    if (crash < 0 || deliveries.release(isOlder) < 0) return null;
    chooser.planned.unshift(
      () => chooser.pick(ChoiceClass.restart, isThere),
      () => deliveries.release(isOlder),
      () => deliveries.release((other) => other === event),
    );
    return crash;
  }
}
