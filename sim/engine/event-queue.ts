/**
 * A priority queue of events: a binary heap whose key is (time - base) * 2^20 + sequence. Events
 * with equal times leave in insertion order.
 */
import { ensure } from './simulator-bug.ts';
import { EndlessError } from './steps.ts';

const SEQUENCES = 0x100000;
const SPAN = 0x200000000;
/** The room that `moveOverdue` makes for later entries: ten minutes. */
const ROOM_US = 600_000_000;
/** Leaves a margin below `SEQUENCES`: a nearly full queue would be renumbered at every push. */
export const MOST_PENDING = 1_000_000;
const TOO_MANY =
  'more than 1,000,000 events are pending at once, the limit of the simulator: use fewer nodes, ' +
  'clients or requests per second. Where every node writes to every other, as in PBFT, one ' +
  'request takes 2 × nodes² messages, so the limit is one request on about 700 nodes';
const TOO_FAR =
  'an event lies more than 2.3 hours ahead, the limit of the simulator: ' +
  'lower the latency or the delay, or raise the requests per second';

export class EventQueue {
  /** A time that the world has reached. Earlier entries are overdue. */
  reached = 0;
  /** Once true, an overdue entry may have a later time than its event. */
  hasMoved = false;
  private keys: Float64Array;
  private slots: Int32Array;
  private length = 0;
  private base = 0;
  private sequence = 0;

  constructor(capacity = 256) {
    this.keys = new Float64Array(capacity);
    this.slots = new Int32Array(capacity);
  }

  get size(): number {
    return this.length;
  }

  /** The time of the earliest entry, in microseconds; the queue must not be empty. */
  get nextTime(): number {
    return this.base + Math.floor((this.keys[0] as number) / SEQUENCES);
  }

  /** The slot of the earliest entry; the queue must not be empty. */
  get nextSlot(): number {
    return this.slots[0] as number;
  }

  /** `at` is in microseconds; a negative one counts as 0. `slot` is any 32-bit integer. */
  push(at: number, slot: number): void {
    if (this.sequence === SEQUENCES || at - this.base >= SPAN) this.renumber();
    if (this.length === this.keys.length) this.grow();
    if (!(at - this.base < SPAN)) this.moveOverdue(at - SPAN + ROOM_US);
    // The base may lie in the future, so an event that is due before it gets a negative key.
    const offset = Math.max(-SPAN, Math.max(0, at) - this.base);
    const key = offset * SEQUENCES + this.sequence++;
    const { keys, slots } = this;
    let i = this.length++;
    while (i > 0) {
      const parent = (i - 1) >> 1;
      const parentKey = keys[parent] as number;
      if (parentKey <= key) break;
      keys[i] = parentKey;
      slots[i] = slots[parent] as number;
      i = parent;
    }
    keys[i] = key;
    slots[i] = slot;
  }

  /** Removes the earliest entry and returns its slot; the queue must not be empty. */
  pop(): number {
    const { keys, slots } = this;
    const top = slots[0] as number;
    const n = --this.length;
    if (n > 0) {
      const topKey = keys[0] as number;
      const key = keys[n] as number;
      const slot = slots[n] as number;
      const half = n >> 1;
      let i = 0;
      while (i < half) {
        let child = 2 * i + 1;
        if (child + 1 < n && (keys[child + 1] as number) < (keys[child] as number)) child++;
        const childKey = keys[child] as number;
        if (childKey >= key) break;
        keys[i] = childKey;
        slots[i] = slots[child] as number;
        i = child;
      }
      keys[i] = key;
      slots[i] = slot;
      ensure((keys[0] as number) >= topKey, 'events leave the queue in the order of their times');
    }
    return top;
  }

  fork(): EventQueue {
    const copy = new EventQueue(0);
    copy.keys = this.keys.slice();
    copy.slots = this.slots.slice();
    copy.length = this.length;
    copy.reached = this.reached;
    copy.hasMoved = this.hasMoved;
    copy.base = this.base;
    copy.sequence = this.sequence;
    return copy;
  }

  private grow(): void {
    const keys = new Float64Array(this.keys.length * 2 + 16);
    keys.set(this.keys);
    this.keys = keys;
    const slots = new Int32Array(this.slots.length * 2 + 16);
    slots.set(this.slots);
    this.slots = slots;
  }

  /**
   * Moves the base, and the entries before it, to a later time in the past. A search may fire an
   * hourly timer several times while it withholds a message, which would exceed the span of the
   * keys. The keys must be sorted, as after `renumber`.
   */
  private moveOverdue(base: number): void {
    if (!(base <= this.reached)) throw new EndlessError(TOO_FAR);
    for (let i = 0; i < this.length; i++) {
      const at = this.base + Math.floor((this.keys[i] as number) / SEQUENCES);
      this.keys[i] = Math.max(0, at - base) * SEQUENCES + i;
    }
    this.base = base;
    this.hasMoved = true;
  }

  /** Resets the sequence numbers and the base, and keeps the order. */
  private renumber(): void {
    if (this.length >= MOST_PENDING) throw new EndlessError(TOO_MANY);
    const order = Array.from({ length: this.length }, (_, i) => i);
    order.sort((a, b) => (this.keys[a] as number) - (this.keys[b] as number));
    const oldKeys = this.keys.slice(0, this.length);
    const oldSlots = this.slots.slice(0, this.length);
    const oldBase = this.base;
    const timeOf = (i: number) => oldBase + Math.floor((oldKeys[i] as number) / SEQUENCES);
    // An empty queue still has the key of its last entry, unless it has never had one.
    if (this.sequence > 0) this.base = Math.max(oldBase, this.nextTime);
    // A sorted array is a heap already.
    order.forEach((from, to) => {
      this.keys[to] = (timeOf(from) - this.base) * SEQUENCES + to;
      this.slots[to] = oldSlots[from] as number;
    });
    this.sequence = this.length;
  }
}
