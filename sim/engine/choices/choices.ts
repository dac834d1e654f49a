/**
 * Everything that can happen next in untimed order, by class. It is updated incrementally: after an
 * event, only that event's actor is examined.
 */
import { choiceClasses, ChoiceClass } from './classes.ts';
import { byAge, EventKind, type PendingEvent } from '../event.ts';
import { overdueBefore } from './lateness.ts';
import type { TimerRecord } from '../nodes/node.ts';
import type { Enabled } from './strategy.ts';
import { isRefused, isDatagram, streamOf } from '../network/streams.ts';
import type { NodeStatus } from '../view.ts';
import type { World } from '../world-interface.ts';
import type { BoundsOver } from './bounds.ts';

export type Bounds = BoundsOver<Choices>;

/** `splice` allocates its result, so a loop moves this many events faster. */
const LONGEST_SHIFT = 64;

export class Choices implements Enabled {
  readonly ends = new Int32Array(choiceClasses);
  private readonly bounds: Bounds | null;
  private world!: World; // `begin` comes first.
  /** In order of creation. Omits events that would wait for their node or be lost there. */
  private readonly deliveries: PendingEvent[] = [];
  /** How many of the deliveries are disk writes. */
  private writes = 0;
  /** How many are client requests. */
  private requests = 0;
  /** How many are stream parts. */
  private parts = 0;
  /** By node: how many of its datagrams are in flight. Counted only if there is an adversary. */
  private sent: number[] = [];
  private readonly invocations: PendingEvent[] = [];
  private readonly timeline: PendingEvent[] = [];
  /** The armed timers by actor: nodes, then clients. */
  private timers: TimerRecord[][] = [];
  /** Where `timerAt` last stopped, so that a scan of all timers takes linear time. */
  private readonly cursor = { from: -1, actor: 0, index: 0 };
  private statuses: readonly NodeStatus[] = [];
  private incarnations: readonly number[] = [];
  /** The position and the actor of the last choice. */
  private takenAt = 0;
  private takenActor = -1;

  constructor(bounds: Bounds | null = null) {
    this.bounds = bounds;
  }

  get count(): number {
    return this.ends[choiceClasses - 1] as number;
  }

  /** Scans the world's pending events and subscribes to changes. */
  begin(world: World): this {
    this.world = world;
    world.schedule.watcher = this;
    this.bounds?.begin(world);
    this.rescan();
    return this;
  }

  end(): void {
    this.world.schedule.watcher = null;
  }

  /** Updates the choices after the chosen event has happened. */
  afterEvent(): void {
    const { world, takenActor: actor, statuses } = this;
    // A node that exits by itself is treated like a fault.
    const isOver = actor >= 0 && world.nodes[actor]?.status !== statuses[actor];
    this.bounds?.afterEvent(world, isOver ? -1 : actor);
    if (actor >= 0 && !isOver) this.lookAtTimers(actor);
    else if (isOver || this.anyStatusChanged()) return this.rescan();
    this.countAll();
  }

  /** The event of a choice, or one that must precede it. A fault is scheduled for now. */
  take(index: number): PendingEvent {
    const choiceClass = this.classAt(index);
    this.takenAt = index - this.startOf(choiceClass);
    const pending = this.at(index);
    // A client timeout continues the current operation, so it costs no budget.
    if (pending?.kind !== EventKind.clientTimer) this.bounds?.taken(choiceClass);
    const event = pending ?? this.makeFault(choiceClass, this.takenAt);
    const next = overdueBefore(this.world, event) ?? event;
    this.takenActor = next.actor;
    return next;
  }

  at(index: number): PendingEvent | null {
    const { ends } = this;
    if (index < (ends[ChoiceClass.deliver] as number)) {
      return this.deliveries[index] as PendingEvent;
    }
    if (index >= (ends[ChoiceClass.timeline] as number)) return null;
    if (index >= (ends[ChoiceClass.partition] as number)) return this.nextFault();
    const client = index - (ends[ChoiceClass.deliver] as number);
    if (index < (ends[ChoiceClass.client] as number)) {
      const invocations = this.invocationCount();
      if (client < invocations) return this.invocations[client] as PendingEvent;
      return this.timerAt(client - invocations, this.world.nodes.length, this.timers.length);
    }
    if (index >= (ends[ChoiceClass.timer] as number)) return null;
    return this.timerAt(index - (ends[ChoiceClass.client] as number), 0, this.world.nodes.length);
  }

  classAt(index: number): ChoiceClass {
    const { ends } = this;
    let choiceClass = 0;
    while (index >= (ends[choiceClass] as number)) choiceClass++;
    return choiceClass as ChoiceClass;
  }

  startOf(choiceClass: ChoiceClass): number {
    return choiceClass === 0 ? 0 : (this.ends[choiceClass - 1] as number);
  }

  delivery(index: number): PendingEvent {
    return this.deliveries[index] as PendingEvent;
  }

  actor(index: number): number {
    const event = this.at(index);
    if (event !== null) return event.actor;
    const choiceClass = this.classAt(index);
    return this.bounds?.nodeOf(choiceClass, index - this.startOf(choiceClass), this) ?? -1;
  }

  birth(index: number): number {
    return this.at(index)?.cause ?? -1;
  }

  /** The nth oldest message that can be lost: not a disk write or a stream part. */
  message(number: number): PendingEvent {
    if (this.writes + this.parts === 0) return this.deliveries[number] as PendingEvent;
    return this.without(number, EventKind.disk, EventKind.disk);
  }

  /**
   * Like `message`, without client requests. A client may assume that a refused request had no
   * effect, which a duplicate would make untrue.
   */
  repeatable(number: number): PendingEvent {
    if (this.requests === 0) return this.message(number);
    return this.without(number, EventKind.disk, EventKind.request);
  }

  /** The messages in flight from Byzantine nodes, oldest first. */
  fromLiars(): readonly PendingEvent[] {
    return this.deliveries.filter(
      (event) => this.world.isByzantine(event.from) && isDatagram(event),
    );
  }

  /** Called by the schedule. */
  added(event: PendingEvent): void {
    const { kind, actor } = event;
    if (kind === EventKind.fault) this.timeline.push(event);
    else if (kind === EventKind.invoke) this.invocations.push(event);
    else if (kind === EventKind.timer || kind === EventKind.clientTimer) return;
    else if (this.isUp(actor) || isRefused(this.world, event)) {
      this.deliveries.push(event);
      this.tally(event, 1);
    }
  }

  removed(event: PendingEvent): void {
    const { kind } = event;
    if (kind === EventKind.timer || kind === EventKind.clientTimer) return;
    const list =
      kind === EventKind.fault
        ? this.timeline
        : kind === EventKind.invoke
          ? this.invocations
          : this.deliveries;
    let at = this.takenAt;
    if (list[at] !== event) at = list.indexOf(event);
    if (at < 0) return;
    if (list === this.deliveries) this.tally(event, -1);
    const last = list.length - 1;
    if (last - at > LONGEST_SHIFT) return void list.splice(at, 1);
    for (; at < last; at++) list[at] = list[at + 1] as PendingEvent;
    list.pop();
  }

  private tally(event: PendingEvent, by: 1 | -1): void {
    const { kind, from } = event;
    if (from >= 0 && from < this.sent.length && isDatagram(event))
      (this.sent[from] as number) += by;
    if (kind === EventKind.disk) this.writes += by;
    else if (kind === EventKind.request && this.world.clients.length > 0) this.requests += by;
    else if (streamOf(event) !== null) this.parts += by;
  }

  /** The nth delivery that is of neither kind and is not a stream part. */
  private without(number: number, one: EventKind, other: EventKind): PendingEvent {
    let rest = number;
    for (const event of this.deliveries) {
      const isOther = event.kind === one || event.kind === other || streamOf(event) !== null;
      if (!isOther && rest-- === 0) return event;
    }
    throw new Error(`there is no message ${number}`);
  }

  private rescan(): void {
    const { world, deliveries, invocations, timeline } = this;
    deliveries.length = 0;
    this.writes = 0;
    this.requests = 0;
    this.parts = 0;
    this.sent = world.adversary === null ? [] : world.nodes.map(() => 0);
    invocations.length = 0;
    timeline.length = 0;
    world.schedule.each((event) => this.added(event));
    deliveries.sort(byAge);
    invocations.sort(byAge);
    this.statuses = world.nodes.map(({ status }) => status);
    this.incarnations = world.nodes.map(({ incarnation }) => incarnation);
    while (this.timers.length < world.actors) this.timers.push([]);
    this.timers.length = world.actors;
    for (let actor = 0; actor < world.actors; actor++) this.lookAtTimers(actor);
    this.countAll();
  }

  /** When a node stops or starts, its timers and deliverable messages change. */
  private anyStatusChanged(): boolean {
    const { world, statuses, incarnations } = this;
    // A Byzantine node can switch to its twin without a change of status.
    if (world.adversary !== null) return true;
    // A network fault can start or stop the retransmission timers of any node.
    if (world.protocol.kernel !== undefined) return true;
    return world.nodes.some(
      ({ status, incarnation }, i) => status !== statuses[i] || incarnation !== incarnations[i],
    );
  }

  private lookAtTimers(actor: number): void {
    const { world } = this;
    const armed = this.timers[actor] as TimerRecord[];
    this.cursor.from = -1;
    while (armed.length > 0) armed.pop();
    const { length } = world.nodes;
    if (actor < length && (!this.isUp(actor) || this.bounds?.mayFire(actor) === false)) return;
    const timers = world.nodes[actor]?.timers ?? world.clients[actor - length]?.timers;
    if (timers === undefined) return;
    for (const timer of timers.values()) {
      if (timer.armed && this.bounds?.withholds?.(world, actor, timer) !== true) armed.push(timer);
    }
  }

  private countAll(): void {
    const { ends, bounds, timers } = this;
    const nodes = this.world.nodes.length;
    let total = this.deliveries.length;
    const messages = total - this.writes - this.parts;
    ends[ChoiceClass.deliver] = total;
    total += this.invocationCount();
    for (let actor = nodes; actor < timers.length; actor++) {
      total += (timers[actor] as TimerRecord[]).length;
    }
    if (bounds !== null) total += bounds.count(ChoiceClass.client, messages);
    ends[ChoiceClass.client] = total;
    for (let actor = 0; actor < nodes; actor++) total += (timers[actor] as TimerRecord[]).length;
    ends[ChoiceClass.timer] = total;
    for (let choice: number = ChoiceClass.restart; choice < ChoiceClass.timeline; choice++) {
      const among = choice === ChoiceClass.duplicate ? messages - this.requests : messages;
      if (bounds !== null) total += bounds.count(choice as ChoiceClass, among);
      ends[choice] = total;
    }
    total += this.timeline.length > 0 ? 1 : 0;
    ends[ChoiceClass.timeline] = total;
    if (bounds !== null && this.world.adversary !== null) {
      let count = 0;
      for (let i = 0; i < nodes; i++) if (this.world.isByzantine(i)) count += this.sent[i] ?? 0;
      total += bounds.count(ChoiceClass.lie, count);
    }
    ends[ChoiceClass.lie] = total;
  }

  private invocationCount(): number {
    return this.bounds?.mayInvoke() === false ? 0 : this.invocations.length;
  }

  private timerAt(index: number, from: number, to: number): PendingEvent | null {
    const { cursor } = this;
    const resumes = cursor.from === from && cursor.index <= index;
    let rest = resumes ? index - cursor.index : index;
    for (let actor = resumes ? cursor.actor : from; actor < to; actor++) {
      const armed = this.timers[actor] as TimerRecord[];
      const timer = armed[rest];
      if (timer !== undefined) {
        cursor.from = from;
        cursor.actor = actor;
        cursor.index = index - rest;
        return this.world.schedule.timerEvent(timer);
      }
      rest -= armed.length;
    }
    return null;
  }

  private nextFault(): PendingEvent {
    const { timeline } = this;
    let next = timeline[0] as PendingEvent;
    for (let i = 1; i < timeline.length; i++) {
      const fault = timeline[i] as PendingEvent;
      if (fault.at < next.at || (fault.at === next.at && fault.id < next.id)) next = fault;
    }
    return next;
  }

  private makeFault(choiceClass: ChoiceClass, index: number): PendingEvent {
    const { world, bounds } = this;
    const within = choiceClass === ChoiceClass.client ? this.beyondPending(index) : index;
    // Only bounds offer choices that are not pending.
    const fault = (bounds as Bounds).fault(world, choiceClass, within, this);
    return world.scheduleFault(world.now, fault);
  }

  /** The index of a scripted request, which is listed after invocations and client timers. */
  private beyondPending(index: number): number {
    let rest = index - this.invocationCount();
    for (let actor = this.world.nodes.length; actor < this.timers.length; actor++) {
      rest -= (this.timers[actor] as TimerRecord[]).length;
    }
    return rest;
  }

  private isUp(actor: number): boolean {
    const node = this.world.nodes[actor];
    return node === undefined || node.status === 'up';
  }
}
