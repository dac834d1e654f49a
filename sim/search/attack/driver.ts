/** Performs the events of an attack, and sorts the messages that they send. */
import { leftOf, EventKind, mayHappen, overdueBefore, timed } from '../../engine/index.ts';
import type { FaultAction, PendingEvent, Strategy, World } from '../../engine/index.ts';
import { flattened, SeenParts, type Forms, type Part } from '../../faults/index.ts';
import { passesLastEpoch } from '../last-epoch.ts';
import { pendingIn } from '../light/index.ts';
import { observationOf } from '../observation.ts';
import { Dice } from './dice.ts';

/** A plan performs the events itself, so the world never asks for a choice. */
export const planned: Strategy = { ...timed, name: 'attack', order: 'untimed' };

/** Exponential backoff would soon exceed the time span that the event queue can hold. */
const LONGEST_US = 1_200_000_000;

/** A timer that a message sets for at most this long stands for work, such as a validation. */
const BRIEF_US = 50_000;
/** Such a timer may set the next one. A longer chain is taken for a heartbeat. */
const MOST_BRIEF_IN_A_ROW = 4;

interface BriefWait extends Pick<PendingEvent, 'actor' | 'name' | 'key'> {
  /** How many such timers have led to it. */
  readonly depth: number;
}

export class Driver extends Dice {
  readonly world: World;
  /** Messages and requests that have been neither delivered nor held back, oldest first. */
  readonly fresh: PendingEvent[] = [];
  readonly held: PendingEvent[] = [];
  /** The message that has arrived last, and where. */
  lastMessage: PendingEvent['payload'] = null;
  lastReceiver = -1;
  onMessage: ((event: PendingEvent) => void) | null = null;
  readonly seen = new SeenParts();
  /** What a class has sent, flat and oldest first. A broadcast is one entry, and a lie is none. */
  readonly truths = this.seen.said;
  /** Only a plan with lies or views reads `truths`. */
  keepsTruths = true;
  /** The type of the proposals that a leader sends from a timer, if it does. */
  timedProposal: unknown = null;
  /** The forms of the messages that a class has sent in other runs. */
  forms: Forms | undefined;
  /** The lie that is being told. */
  lie: FaultAction | null = null;
  /** The nodes are classes, and some are Byzantine. */
  readonly hasLyingClass: boolean;
  private readonly briefWaits: BriefWait[] = [];
  private isWithoutPause = false;
  /** Writes and responses to clients, which never wait. */
  private readonly immediate: PendingEvent[] = [];
  private readonly lastEvent: number;
  private readonly untilUs: number;

  constructor(world: World, seed: number, events: number) {
    super(seed);
    this.world = world;
    const hasAttackers = world.correctNodes.length < world.nodes.length;
    this.hasLyingClass = hasAttackers && world.protocol.isClass === true;
    this.lastEvent = world.eventIndex + events;
    this.untilUs = world.now + LONGEST_US;
  }

  get isOver(): boolean {
    const { violation, eventIndex, now, isBeyondBounds } = this.world;
    if (isBeyondBounds) return true;
    return violation !== null || eventIndex >= this.lastEvent || now > this.untilUs;
  }

  /** Watches the world while `play` runs. */
  during<T>(play: () => T): T {
    const { schedule } = this.world;
    const added = (event: PendingEvent): void => {
      const { kind } = event;
      if (kind === EventKind.disk || kind === EventKind.response) this.immediate.push(event);
      if (kind === EventKind.message || kind === EventKind.request) this.fresh.push(event);
      if (kind === EventKind.message) this.noteMessage(event);
    };
    this.pending(() => true).forEach(added);
    schedule.watcher = { added, removed() {} };
    const result = play();
    schedule.watcher = null;
    return result;
  }

  private noteMessage(event: PendingEvent): void {
    this.onMessage?.(event);
    if (!this.keepsTruths || this.lie !== null || this.world.protocol.isClass !== true) return;
    this.seen.add(flattened(event.payload as Part), this.world.nodeIds[event.from]);
  }

  pending(isMeant: (event: PendingEvent) => boolean): PendingEvent[] {
    return pendingIn(this.world, isMeant);
  }

  /** The armed timers of a node or client, earliest first. */
  timersOf(actor: number): PendingEvent[] {
    const { nodes, clients, schedule } = this.world;
    const timers = (nodes[actor] ?? clients[actor - nodes.length])?.timers.values() ?? [];
    const events = [...timers].filter(({ armed }) => armed).map((one) => schedule.timerEvent(one));
    return events.filter((one) => !passesLastEpoch(this.world, one)).sort((a, b) => a.at - b.at);
  }

  decidedBy(node: number): number {
    return observationOf(this.world, node)?.decided ?? 0;
  }

  mayPerform(event: PendingEvent): boolean {
    return !this.isOver && this.world.schedule.has(event) && mayHappen(this.world, event);
  }

  /** Expired leases, and earlier messages on a FIFO link, come first. */
  perform(first: PendingEvent | undefined): void {
    const { world, immediate, isWithoutPause } = this;
    const next = (): PendingEvent | undefined => (isWithoutPause ? undefined : immediate.shift());
    for (let event = first; event !== undefined; event = next()) {
      while (this.mayPerform(event)) {
        const overdue = overdueBefore(world, event);
        world.perform(overdue ?? event);
        if (event.kind === EventKind.message) {
          this.lastMessage = event.payload;
          this.lastReceiver = event.actor;
        }
        if (overdue === null) break;
      }
      if (this.hasLyingClass && event.kind !== EventKind.timer) this.noteBriefWaits(event.actor, 0);
    }
  }

  /** Writes and work in the background end only after `play`. */
  withoutPause(play: () => void): void {
    this.isWithoutPause = true;
    play();
    this.isWithoutPause = false;
    this.perform(this.immediate.shift());
  }

  /** Fires the timer of these nodes that is due first. False if they have none. */
  expire(nodes: readonly number[]): boolean {
    const timers = nodes.flatMap((node) => this.timersOf(node));
    const timer = timers.sort((a, b) => a.at - b.at).find((one) => this.mayPerform(one));
    this.perform(timer);
    return timer !== undefined;
  }

  /** Fires the oldest brief timer. False if there is none. */
  endBriefWait(): boolean {
    const wait = this.briefWaits.shift();
    if (wait === undefined) return false;
    const { actor, name, key, depth } = wait;
    const timer = this.timersOf(actor).find((one) => one.name === name && one.key === key);
    if (timer === undefined || timer.at - this.world.now > BRIEF_US) return true;
    this.withoutPause(() => {
      this.perform(timer);
      if (depth < MOST_BRIEF_IN_A_ROW) this.noteBriefWaits(actor, depth + 1);
    });
    return true;
  }

  private noteBriefWaits(actor: number, depth: number): void {
    const { nodes, eventIndex, now } = this.world;
    for (const { armed, cause, deadline, name, key } of nodes[actor]?.timers.values() ?? []) {
      const isBrief = armed && cause === eventIndex && deadline - now <= BRIEF_US;
      if (isBrief) this.briefWaits.push({ actor, name, key, depth });
    }
  }

  inject(fault: FaultAction): void {
    if (fault.kind === 'request' && leftOf(this.world, 'requests') === 0) return;
    this.lie = fault.kind === 'lie' ? fault : null;
    if (!this.isOver) this.perform(this.world.scheduleFault(this.world.now, fault));
    this.lie = null;
  }

  holdAll(): void {
    this.held.push(...this.fresh.splice(0));
  }
}
