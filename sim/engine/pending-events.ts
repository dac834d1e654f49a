/** The pending events of a world: a priority queue over slots, and timers that re-arm in place. */
import { EventKind, type PendingEvent } from './event.ts';
import { EventQueue } from './event-queue.ts';
import { StreamIndex } from './network/stream-index.ts';
import { timerId, type TimerRecord, type Timers } from './nodes/node.ts';

/** Marks a slot whose event was removed while the queue still has its entry. */
const GONE = -1;
/** Marks an unused slot. */
const FREE = 0;
type Slot = PendingEvent | typeof GONE | typeof FREE;

/** Notified when an event is added or removed. A timer that re-arms in place may not notify it. */
export interface ScheduleWatcher {
  added(event: PendingEvent): void;
  removed(event: PendingEvent): void;
}

export class PendingEvents {
  private queue: EventQueue;
  private slots: Slot[] = [];
  private free: number[] = [];
  private nextId = 0;
  /** The slots of held events, in the order in which they were held. */
  private heldSlots: readonly number[] = [];
  /** How many events are pending. */
  size = 0;
  /** Once true, the order of the queue may differ from the order of the events' times. */
  hasEverHeld = false;
  /** Forks do not inherit it. */
  watcher: ScheduleWatcher | null = null;
  private index: StreamIndex | null = null;

  constructor(queue = new EventQueue()) {
    this.queue = queue;
  }

  /** Built on first use, so that forks and protocols without streams do not pay for it. */
  get streams(): StreamIndex {
    if (this.index !== null) return this.index;
    const index = (this.index = new StreamIndex());
    this.each((event) => index.add(event));
    return index;
  }

  /** Adds a pending event. Times are in microseconds. */
  add(
    kind: EventKind,
    at: number,
    actor: number,
    from: number,
    payload: PendingEvent['payload'],
    name: string,
    key: string,
    cause: number,
  ): PendingEvent {
    const slot = this.free.pop() ?? this.slots.length;
    const id = this.nextId++;
    const event = { kind, at, actor, from, payload, name, key, cause, id, slot };
    this.slots[slot] = event;
    this.size++;
    this.queue.push(at, slot);
    if (this.watcher !== null) this.watcher.added(event);
    if (this.index !== null) this.index.add(event);
    return event;
  }

  /** Tells the queue which entries are overdue. The time need not be the latest. */
  noteTime(now: number): void {
    this.queue.reached = now;
  }

  /** Whether the queue shows, without a scan, that no pending event is due until this time. */
  isClearUntil(at: number): boolean {
    return this.nextTime > at && !this.queue.hasMoved && !this.hasEverHeld;
  }

  /** When the queue's earliest entry is due; Infinity when there is none. Call after `peek`. */
  get nextTime(): number {
    return this.queue.size === 0 ? Infinity : this.queue.nextTime;
  }

  /** The earliest event. Discards the entries of removed events on the way. */
  peek(): PendingEvent | null {
    while (this.queue.size > 0) {
      const slot = this.queue.nextSlot;
      const event = this.slots[slot] as Slot;
      if (typeof event === 'object') return event;
      this.queue.pop();
      this.slots[slot] = FREE;
      this.free.push(slot);
    }
    return null;
  }

  /** Removes the earliest queue entry but keeps its event pending, for a paused node. */
  setAside(): number {
    return this.queue.pop();
  }

  /** Moves the earliest queue entry to a later time. Its event keeps its own. */
  postpone(until: number): void {
    this.queue.push(until, this.queue.pop());
    this.hasEverHeld = true;
  }

  /** Requeues a slot that was set aside, at its original time. */
  putBack(slot: number): void {
    this.queue.push((this.slots[slot] as PendingEvent).at, slot);
  }

  /** Removes a pending event, wherever it is. */
  remove(event: PendingEvent): void {
    this.size--;
    if (this.watcher !== null) this.watcher.removed(event);
    if (this.index !== null) this.index.remove(event);
    if (this.queue.size > 0 && this.queue.nextSlot === event.slot) {
      this.queue.pop();
      this.slots[event.slot] = FREE;
      this.free.push(event.slot);
    } else {
      this.slots[event.slot] = GONE;
    }
  }

  /**
   * Frees the slots of events that were removed out of order. In a long untimed run the queue never
   * reaches them, so `each` and `fork` would get slower with every event. The events that
   * `isRestored` selects return to their original time.
   */
  sweep(isRestored?: (event: PendingEvent) => boolean): void {
    const swept = new EventQueue();
    swept.reached = this.queue.reached;
    swept.hasMoved = this.queue.hasMoved;
    for (let event = this.peek(); event !== null; event = this.peek()) {
      swept.push(isRestored?.(event) === true ? event.at : this.queue.nextTime, this.queue.pop());
    }
    this.queue = swept;
  }

  /** Removes an event whose slot is in no queue entry (it was set aside). */
  removeAside(event: PendingEvent): void {
    this.size--;
    this.watcher?.removed(event);
    this.index?.remove(event);
    this.slots[event.slot] = FREE;
    this.free.push(event.slot);
  }

  /** Keeps an event pending without a due time. It happens only when it is chosen or released. */
  hold(event: PendingEvent): void {
    this.remove(event);
    this.size++;
    const slot = this.slots.length;
    const held = { ...event, slot };
    this.slots.push(held);
    this.watcher?.added(held);
    this.index?.add(held);
    this.heldSlots = [...this.heldSlots, slot];
    this.hasEverHeld = true;
  }

  /** Makes held events due again, at their original time or at `now` if that is later. */
  releaseHeld(now: number): void {
    for (const slot of this.heldSlots) {
      const event = this.slots[slot] as Slot;
      // A held event that no longer exists also needs a queue entry, to free its slot.
      this.queue.push(typeof event === 'object' ? Math.max(now, event.at) : now, slot);
    }
    this.heldSlots = [];
  }

  has(event: PendingEvent): boolean {
    const held = this.slots[event.slot];
    return typeof held === 'object' && held.id === event.id;
  }

  /** Calls `visit` for each pending event, in no meaningful order (sort by id for a stable one). */
  each(visit: (event: PendingEvent) => void): void {
    for (let i = 0; i < this.slots.length; i++) {
      const event = this.slots[i] as Slot;
      if (typeof event === 'object') visit(event);
    }
  }

  /**
   * Arms or re-arms a timer. A later deadline leaves the queue entry in place, and `revisit` moves
   * it when it becomes due. That saves one push per heartbeat.
   */
  arm(
    kind: EventKind,
    timers: Timers,
    actor: number,
    name: string,
    key: string,
    deadline: number,
    cause: number,
    lengthUs = 0,
  ): void {
    const id = timerId(name, key);
    let timer = timers.get(id);
    if (timer === undefined) {
      timer = { name, key, armed: false, deadline: 0, lengthUs, queuedAt: 0, slot: -1, cause };
      timers.set(id, timer);
    }
    timer.armed = true;
    timer.deadline = deadline;
    timer.lengthUs = lengthUs;
    timer.cause = cause;
    if (timer.slot >= 0 && timer.queuedAt <= deadline) return;
    if (timer.slot >= 0) this.remove(this.slots[timer.slot] as PendingEvent);
    timer.slot = this.add(kind, deadline, actor, -1, null, name, key, cause).slot;
    timer.queuedAt = deadline;
  }

  /** The event of an armed timer, with its current deadline and cause. */
  timerEvent(timer: TimerRecord): PendingEvent {
    const event = this.slots[timer.slot] as PendingEvent;
    if (event.at === timer.deadline && event.cause === timer.cause) return event;
    // A spread would give it a different V8 shape from other events.
    const { kind, actor, from, payload, name, key, id, slot } = event;
    const { deadline: at, cause } = timer;
    const fresh = { kind, at, actor, from, payload, name, key, cause, id, slot };
    this.slots[slot] = fresh;
    return fresh;
  }

  /**
   * Examines the timer event at the top of the queue. Returns true if it fires now. Otherwise moves
   * it to its deadline or discards it.
   */
  revisit(event: PendingEvent, timer: TimerRecord | undefined): boolean {
    if (timer === undefined || timer.slot !== event.slot || !timer.armed) {
      if (timer !== undefined && timer.slot === event.slot) timer.slot = -1;
      this.remove(event);
      return false;
    }
    if (timer.deadline <= this.queue.nextTime) return true;
    this.queue.pop();
    this.queue.push(timer.deadline, event.slot);
    timer.queuedAt = timer.deadline;
    return false;
  }

  /** Removes all timers of an actor that stops. */
  disarm(timers: Timers): void {
    for (const timer of timers.values()) {
      const event = timer.slot < 0 ? undefined : this.slots[timer.slot];
      if (typeof event === 'object') this.remove(event);
    }
    timers.clear();
  }

  fork(): PendingEvents {
    const copy = new PendingEvents(this.queue.fork());
    copy.slots = this.slots.slice();
    copy.free = this.free.slice();
    copy.nextId = this.nextId;
    copy.heldSlots = this.heldSlots;
    copy.hasEverHeld = this.hasEverHeld;
    copy.size = this.size;
    return copy;
  }
}

/** Timers of nodes and of clients are the two kinds that re-arm. */
export function isTimer(event: PendingEvent): boolean {
  return event.kind === EventKind.timer || event.kind === EventKind.clientTimer;
}
