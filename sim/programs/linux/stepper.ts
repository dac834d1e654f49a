/** The driver's end of the channel to one stepper process (native/stepper.c). */
import { closeSync, openSync, writeSync } from 'node:fs';
import { simulatorBug } from '../../engine/index.ts';
import { E, HIGH, PAGE, PROT, wordAt } from './abi.ts';
import { FILE_MAPPINGS, HEAP } from './address-space.ts';
import { callNumber } from './call-names.ts';
import { fail, LimitReached } from './errors.ts';
import { lost, MOST_BYTES, report, WORD } from './reports.ts';
import { decodeText, encodeText } from './text.ts';

const [WRITE, READ, CALL, FORK, RESULT, RUN] = [0, 1, 2, 3, 4, 5];
const [CONTINUE, NEW_CODE, SET_TRAPS, FORESEE] = [6, 7, 8, 9];
/** What a thread reports besides a call (its number) or a fault (its signal, negated). */
export const STOP = {
  GAVE_WAY: -100,
  STUCK: -101,
  SPINNING: -102,
  OUT_OF_MEMORY: -103,
  TRAPPED: -104,
  CHANGES_CODE: -105,
} as const;
/** The wall clocks of programs start on 1 January 2026. In seconds. */
export const EPOCH = 1_767_225_600;

/** The size of the stepper's `struct thread`, and the offsets in it. */
export const THREAD_SIZE = 4096;
// prettier-ignore
export const REG = {
  r10: 16, rdi: 64, rsi: 72, rbp: 80, rdx: 96, rax: 104, rcx: 112, rsp: 120, rip: 128, flags: 136,
  threadPointer: 184, fpu: 192,
} as const;

/** Addresses in the stepper's own image, which are the same in all steppers. */
export interface Layout {
  readonly threads: number;
  readonly scratch: number;
  readonly traps: number;
  readonly selectBudget: number;
  /** `clock_gettime`, `gettimeofday` and `time`. */
  readonly clocks: readonly number[];
}

const COMMAND_SIZE = 72;
/** Where in the scratch area the results go that are not needed. */
const UNUSED_RESULT = 8184;
const [PIPE, OPEN, CLOSE] = [callNumber('pipe'), callNumber('open'), callNumber('close')];
const [MMAP, MPROTECT] = [callNumber('mmap'), callNumber('mprotect')];

/** The memory that came with the last report, until a write or another report outdates it. */
const ahead = { owner: null as Stepper | null, first: 0, second: 0 };

/** For each call, the indexes of the arguments whose memory comes with its report. */
export type AheadArguments = readonly (readonly number[] | undefined)[];

type Clocks = Readonly<Record<'now' | 'wallOffset' | 'clockShift', number>>;

/** Commands are queued, and sent when an answer is needed. */
export class Stepper {
  readonly pid: number;
  readonly layout: Layout;
  /** The processor to which it is bound; -1 if none. */
  core = -1;
  /** It has answered the last reported call itself, and has gone on; see `foresight.ts`. */
  isAhead = false;
  private slot = 0;
  /** The pages of mapped files that may have changed; see `files/mappings.ts`. */
  readonly stored = new Set<number>();
  private readonly aheadArguments: AheadArguments;
  private readonly commands: number;
  private readonly reports: number;
  private readonly queue = Buffer.allocUnsafeSlow(2 * MOST_BYTES);
  private readonly cells = new Int32Array(this.queue.buffer);
  private length = 0;

  /** `pipes`: the paths of the far ends of its two pipes. */
  constructor(
    pipes: readonly [string, string],
    from: Pick<Stepper, 'layout'> & { readonly aheadArguments: AheadArguments },
    start: () => number,
  ) {
    this.commands = openSync(pipes[0], 'w');
    this.reports = openSync(pipes[1], 'r');
    this.layout = from.layout;
    this.aheadArguments = from.aheadArguments;
    this.pid = start();
  }

  /** If the memory is not writable, the next result of a call becomes `EFAULT`. */
  write(address: number, bytes: Uint8Array): void {
    if (address >= FILE_MAPPINGS && address < HEAP) this.allowStores(address, bytes.length);
    ahead.owner = null;
    for (let from = 0; from < bytes.length; from += MOST_BYTES) {
      const part = bytes.length <= MOST_BYTES ? bytes : bytes.subarray(from, from + MOST_BYTES);
      if (this.length + part.length + 2 * COMMAND_SIZE > this.queue.length) this.flush();
      this.command(WRITE, address + from, part.length);
      this.queue.set(part, this.length);
      this.length += (part.length + 7) & ~7;
    }
  }

  /** Writes to code, whose pages then get `protection` again. */
  patch(address: number, bytes: Uint8Array, protection: number): void {
    const first = address - (address % PAGE);
    const length = address + bytes.length - first;
    this.callLater(MPROTECT, first, length, PROT.READ | PROT.WRITE);
    this.write(address, bytes);
    this.callLater(MPROTECT, first, length, protection);
  }

  allowStores(address: number, length: number): void {
    const first = address - (address % PAGE);
    this.callLater(MPROTECT, first, address + length - first, PROT.READ | PROT.WRITE);
    for (let page = first; page < address + length; page += PAGE) this.stored.add(page);
  }

  /** Fails the call with `EFAULT` unless all of the memory is readable. */
  read(address: number, length: number): Buffer {
    if (length < 0 || length > HIGH / 2) fail(E.FAULT);
    const bytes = Buffer.allocUnsafe(length);
    for (let done = 0; done < length; done += MOST_BYTES) {
      const part = Math.min(length - done, MOST_BYTES);
      const at = this.fetch(address + done, part);
      report.bytes.copy(bytes, done, at, at + part);
    }
    return bytes;
  }

  readInt(address: number): number {
    return report.bytes.readInt32LE(this.fetch(address, 4));
  }

  readWord(address: number): number {
    return wordAt(report.bytes, this.fetch(address, 8));
  }

  /** The bytes before the next zero. */
  readString(address: number): string {
    if (ahead.owner === this && address === ahead.first) {
      const bytes = report.bytes
        .subarray(report.memoryAt)
        .subarray(0, report.word(WORD.firstLength));
      if (bytes.includes(0)) return decodeText(bytes.subarray(0, bytes.indexOf(0)));
    }
    const parts: Buffer[] = [];
    for (let at = address; ; at += PAGE - (at % PAGE)) {
      const page = this.read(at, PAGE - (at % PAGE));
      if (page.includes(0))
        return decodeText(Buffer.concat([...parts, page.subarray(0, page.indexOf(0))]));
      parts.push(page);
    }
  }

  /** Makes a real system call in the stepper. The filter lists the calls that it may make. */
  call(number: number, ...values: readonly number[]): number {
    this.command(CALL, 0, number, ...values);
    return this.receive();
  }

  /** The same without waiting, for a call that cannot fail. */
  callLater(number: number, ...values: readonly number[]): void {
    ahead.owner = null;
    this.command(CALL, this.layout.scratch + UNUSED_RESULT, number, ...values);
  }

  /** Calls `use` with a function that maps a part of a host file. */
  withHostFile<Result>(path: string, use: (map: MapFile) => Result): Result {
    this.write(this.layout.scratch, encodeText(`${path}\0`));
    const descriptor = this.call(OPEN, this.layout.scratch, 0);
    if (descriptor < 0) fail(descriptor);
    try {
      return use((address, length, protection, flags, offset) =>
        this.call(MMAP, address, length, protection, flags, descriptor, offset),
      );
    } finally {
      this.callLater(CLOSE, descriptor);
    }
  }

  /** Sets what the call of the thread in this slot returns. */
  setResult(slot: number, result: number): void {
    if (!this.isAhead) this.command(RESULT, slot, result);
    else if (slot !== this.slot || result !== report.word(WORD.answer)) throw unforeseen();
  }

  /** `fields`: those of `struct foresight`. */
  foresee(...fields: readonly number[]): void {
    this.command(FORESEE, ...fields);
  }

  /**
   * Runs a thread until it stops. `into` receives the reason and six values. Returns the time,
   * which each reading of a clock has advanced.
   */
  run(
    slot: number,
    { now, wallOffset, clockShift }: Clocks,
    into: number[],
    quietEpoll = -1,
  ): number {
    if (!this.isAhead) this.command(RUN, slot, now, wallOffset, quietEpoll, clockShift);
    else if (slot !== this.slot || now !== report.word(WORD.answeredAt)) throw unforeseen();
    this.slot = slot;
    return this.nextStop(into);
  }

  /** Like `run`, but the same thread goes on as if it had not stopped. */
  continue(into: number[]): number {
    if (!this.isAhead) this.command(CONTINUE);
    return this.nextStop(into);
  }

  /** Says where the code of a new executable lies. */
  setCode(from: number, to: number, isTested: boolean): void {
    this.command(NEW_CODE, from, isTested ? to : 0, Number(isTested));
  }

  setTraps(table: Buffer, count: number): void {
    this.write(this.layout.traps, table);
    this.command(SET_TRAPS, count);
  }

  private nextStop(into: number[]): number {
    if (!this.isAhead) this.receive();
    else if (ahead.owner === this && this.length === 0) report.readNext(this.reports);
    else throw unforeseen();
    this.isAhead = report.word(WORD.answeredAt) !== 0;
    for (let i = 0; i < WORD.now; i++) into[i] = report.word(i);
    const what = into[0] as number;
    const indexes = what < 0 ? undefined : this.aheadArguments[what];
    ahead.owner = this;
    ahead.first = indexes === undefined ? NaN : (into[indexes[0] as number] as number);
    ahead.second = indexes === undefined ? NaN : (into[indexes[1] ?? 0] as number);
    return report.word(WORD.now);
  }

  /** A copy of the process with all its threads. */
  fork(): Stepper {
    const { scratch } = this.layout;
    if (Math.min(this.call(PIPE, scratch), this.call(PIPE, scratch + 8)) < 0) throw cannotFork();
    const bytes = this.read(scratch, 16);
    const ends = [0, 4, 8, 12].map((offset) => bytes.readInt32LE(offset));
    const paths = [`/proc/${this.pid}/fd/${ends[1]}`, `/proc/${this.pid}/fd/${ends[2]}`] as const;
    const { layout, aheadArguments } = this;
    const child = new Stepper(paths, { layout, aheadArguments }, () => {
      this.command(FORK, ...ends);
      return this.receive();
    });
    child.core = this.core;
    if (child.pid > 0) return child;
    child.end();
    throw cannotFork();
  }

  /** The process exits when its channel closes. */
  end(): void {
    closeSync(this.commands);
    closeSync(this.reports);
  }

  /** Sends the queued commands, and returns the first word of the next report. */
  receive(): number {
    ahead.owner = null;
    this.flush();
    report.readFirst(this.reports);
    return report.word(0);
  }

  /** Brings memory into `report`, and returns its offset there. */
  private fetch(address: number, length: number): number {
    if (ahead.owner === this) {
      const firstLength = report.word(WORD.firstLength);
      if (address >= ahead.first && address + length <= ahead.first + firstLength)
        return report.memoryAt + address - ahead.first;
      if (
        address >= ahead.second &&
        address + length <= ahead.second + report.word(WORD.secondLength)
      )
        return report.memoryAt + firstLength + address - ahead.second;
    }
    this.command(READ, address, length);
    this.receive();
    return report.word(WORD.firstLength) < length ? fail(E.FAULT) : report.memoryAt;
  }

  private command(kind: number, ...values: readonly number[]): void {
    if (this.length + COMMAND_SIZE > this.queue.length) this.flush();
    const { cells } = this;
    let at = this.length >> 2;
    cells[at++] = kind;
    cells[at++] = 0;
    for (let i = 0; i < COMMAND_SIZE / 8 - 1; i++) {
      const value = i < values.length ? (values[i] as number) : 0;
      cells[at++] = value;
      cells[at++] = Math.floor(value / HIGH);
    }
    this.length += COMMAND_SIZE;
  }

  private flush(): void {
    try {
      for (let sent = 0; sent < this.length;)
        sent += writeSync(this.commands, this.queue, sent, this.length - sent);
    } catch (error) {
      throw (error as { code?: string }).code === 'EPIPE' ? lost() : error;
    }
    this.length = 0;
  }
}

export type MapFile = (
  address: number,
  length: number,
  protection: number,
  flags: number,
  offset: number,
) => number;

const unforeseen = () => simulatorBug('the stepper answers a call as the driver does');
const cannotFork = () =>
  new LimitReached('cannot start a process: the host is out of processes, descriptors or memory');
