/** A connection's receive buffer. It may split and join writes before the socket reads them. */
import { ensure } from '../../../engine/simulator-bug.ts';
import type { Harsh, Occasion } from '../harsh.ts';

/** Node reads at most this many bytes at once. */
const CHUNK = 65_536;
/** The data in one TCP segment with timestamps, for an MTU of 1,500 and of 65,536 bytes. */
export const SEGMENT = { ethernet: 1448, loopback: 65_483 };
/** Nagle's algorithm holds small writes until an acknowledgement, which Linux delays this long. */
const HOLD_MS = 40;

/** The longest time that a simulated service takes for a request under `slow_storage`. */
const SLOW_REQUEST_MS = 600;

/** Bytes as latin1 text, the end of the stream, or the error that follows the last byte. */
export type Entry = string | null | Error;

/** The process or the kernel that has the connection. */
export interface Host {
  readonly id: string;
  readonly steady: number;
  readonly harsh: Harsh;
  readonly isStorageSlow?: boolean;
  readonly startOptions: { readonly isStandIn?: true };
}

export interface Alarm {
  /** On the steady clock. */
  readonly at: number;
  close(): unknown;
}
export type InboxTask = 'poke' | 'deliverRest';

interface Reader {
  readonly peer: string;
  readonly host: Host;
  /** Calls a method of its inbox later. With 0 ms that is an immediate, which may have no alarm. */
  later(ms: number, task: InboxTask): Alarm | null;
  /** Returns false if the reader wants no more data for now. */
  deliverEntry(entry: Entry): boolean;
}

export class Inbox {
  private readonly reader: Reader;
  private entries: Entry[] = [];
  private isPaused = false;
  private isBetweenChunks = false;
  /** Set while the second chunk of a split write is still in flight. */
  private gap: Alarm | null = null;
  /** Set while the last entry is held back, to be joined with the next write. */
  private hold: { readonly occasion: Occasion; readonly timer: Alarm } | null = null;
  /** How many bytes of the stream have been delivered, and where the later writes end. */
  private delivered = 0;
  private readonly writeEnds: number[] = [];
  /** Whether the peer sent the most recent bytes on this connection. */
  isStreaming = false;

  constructor(reader: Reader) {
    this.reader = reader;
  }

  get isReading(): boolean {
    return !this.isPaused;
  }
  /** Bytes that are held back or split off count as still in flight. */
  get hasUnread(): boolean {
    if (this.isBetweenChunks || this.hold !== null) return false;
    return this.entries.some((entry) => typeof entry === 'string');
  }

  /** Announces one write of the peer, before its bytes are added. */
  noteWrite(length: number): void {
    this.writeEnds.push((this.writeEnds.at(-1) ?? this.delivered) + length);
  }

  /** `nextInMs` is the time until the peer's next segment arrives, if one is in flight. */
  add(entry: Entry, nextInMs = Infinity): void {
    // A reset overtakes bytes in flight, so a message may be cut short.
    if (entry instanceof Error && this.gap !== null) this.close();
    const { entries, hold } = this;
    const last = entries.at(-1);
    const canJoin = typeof entry === 'string' && typeof last === 'string' && last.length < CHUNK;
    const joining = canJoin ? (hold?.occasion ?? this.occasionOf('joined_writes', 1)) : null;
    if (canJoin && joining !== null) {
      entries[entries.length - 1] = last + entry;
      const sizes = `${last.length} and ${entry.length} bytes`;
      joining.report(`writes of ${sizes} from ${this.reader.peer} arrived as one chunk`);
      this.release(false);
    } else {
      entries.push(entry);
      this.release(true);
    }
    if (typeof entry === 'string') {
      if (!this.isPaused) this.waitForMore(nextInMs);
      this.isStreaming = true;
      this.delayIfSlow();
    }
    this.deliver();
  }

  /**
   * Releases held bytes after an empty segment or a timeout, unless another segment is due at once.
   */
  poke(nextInMs = Infinity): void {
    if (this.hold === null || nextInMs === 0) return;
    this.release(true);
    this.deliver();
  }

  pause(): void {
    this.isPaused = true;
  }
  resume(): void {
    if (!this.isPaused) return;
    this.isPaused = false;
    this.deliver();
  }
  close(): void {
    this.release(true);
    this.gap?.close();
    this.gap = null;
    this.isBetweenChunks = false;
    this.entries = [];
  }

  /**
   * May hold bytes back to join them with the next write. A backlog is always joined, which takes
   * no time. A single request or reply is never held.
   */
  private waitForMore(nextInMs: number): void {
    const mayWait = this.mayShiftTime && (this.isStreaming || nextInMs < HOLD_MS);
    if (nextInMs > 0 && !mayWait) return;
    const occasion = this.occasionOf('joined_writes', nextInMs > 0 ? 2 : 1);
    if (occasion === null) return;
    this.hold = { occasion, timer: this.reader.later(HOLD_MS, 'poke') as Alarm };
  }

  /** What arrives in the meantime is handled with the first request, as in a batch. */
  private delayIfSlow(): void {
    const { harsh, isStorageSlow, startOptions } = this.reader.host;
    if (isStorageSlow !== true || startOptions.isStandIn !== true || this.isBetweenChunks) return;
    const occasion = harsh.occasion('slow_storage');
    if (occasion === null) return;
    const ms = 1 + occasion.draw(SLOW_REQUEST_MS);
    occasion.report(`a request of ${this.reader.peer} takes ${ms} ms`);
    this.isBetweenChunks = true;
    this.gap = this.reader.later(ms, 'deliverRest');
  }

  private release(isAlone: boolean): void {
    const { hold } = this;
    if (hold === null) return;
    this.hold = null;
    const waitedMs = Math.ceil(this.reader.host.steady - (hold.timer.at - HOLD_MS) - 0.01);
    hold.timer.close();
    if (!isAlone || waitedMs <= 0) return;
    hold.occasion.report(`bytes from ${this.reader.peer} waited ${waitedMs} ms for the next write`);
  }

  private deliver(): void {
    while (!this.isPaused && !this.isBetweenChunks) {
      const { entries } = this;
      if (entries.length <= (this.hold === null ? 0 : 1)) return;
      let entry = entries[0] as Entry;
      const length = typeof entry === 'string' ? this.cut(Math.min(entry.length, CHUNK)) : 0;
      if (typeof entry === 'string' && length < entry.length) {
        entries[0] = entry.slice(length);
        entry = entry.slice(0, length);
      } else entries.shift();
      const unread = (this.writeEnds.at(-1) ?? this.delivered) - this.delivered;
      ensure(length <= unread, 'a socket reads only bytes that have arrived');
      if (entry === null && entries.length === 0) {
        ensure(unread === 0, 'a socket reads all bytes before the end of its stream');
      }
      this.delivered += length;
      const next = this.writeEnds.findIndex((end) => end > this.delivered);
      this.writeEnds.splice(0, next < 0 ? Infinity : next);
      if (!this.reader.deliverEntry(entry)) this.isPaused = true;
    }
  }

  /** Chooses the next chunk's length. The rest follows in an immediate, or after a short delay. */
  private cut(length: number): number {
    const occasion = length < 2 ? null : this.occasionOf('split_writes', 3);
    if (occasion === null) return length;
    const drawn = 1 + occasion.draw(length - 1);
    const onLinux = this.segmentEndNear(drawn, length);
    const first = this.reader.host.harsh.isOn('linux') ? onLinux : drawn;
    if (first === length) return length;
    const gapMs = this.mayShiftTime && occasion.draw(2) === 0 ? 1 + occasion.draw(HOLD_MS / 2) : 0;
    const how = `in two chunks${gapMs === 0 ? '' : ` ${gapMs} ms apart`}, cut after ${first}`;
    const from = this.reader.peer;
    const rare = { code: 'split-segment', from, bytes: length, cutAfter: first } as const;
    const text = `${length} bytes from ${from} arrived ${how}`;
    occasion.report(text, first === onLinux ? undefined : rare);
    this.isBetweenChunks = true;
    this.gap = this.reader.later(gapMs, 'deliverRest');
    return first;
  }
  deliverRest(): void {
    this.isBetweenChunks = false;
    this.gap = null;
    this.deliver();
  }

  /** Linux delivers whole segments, which end with a write or when full. `length` if only one. */
  private segmentEndNear(place: number, length: number): number {
    const full = this.reader.peer === this.reader.host.id ? SEGMENT.loopback : SEGMENT.ethernet;
    const ends = this.writeEnds.map((end) => end - this.delivered).filter((end) => end < length);
    for (let end = full; end < length; end += full) ends.push(end);
    return ends.toSorted((a, b) => Math.abs(a - place) - Math.abs(b - place))[0] ?? length;
  }

  private get mayShiftTime(): boolean {
    return this.reader.host.harsh.isOn('late_chunks');
  }
  /** Stand-ins are not under test, so their input is neither split nor joined, which saves time. */
  private occasionOf(behaviour: 'joined_writes' | 'split_writes', odds: number): Occasion | null {
    const { harsh, startOptions } = this.reader.host;
    return startOptions.isStandIn === true ? null : harsh.occasion(behaviour, odds);
  }
}
