/** Pipes. Standard input is one too, and the engine writes to it. */
import { E, O, POLL, S } from '../abi.ts';
import type { Kernel, Status, Thread } from '../kernel.ts';
import { BaseFile } from './open-file.ts';

export const PIPE_CAPACITY = 65_536;
/** A write of at most this many bytes is not split. */
const ATOMIC = 4096;
const NOTHING = Buffer.alloc(0);

export class PipeReader extends BaseFile {
  readonly writer: PipeWriter;
  readonly chunks: Buffer[] = [];
  size = 0;
  isClosed = false;

  constructor(flags = 0) {
    super(flags | O.RDONLY);
    this.writer = new PipeWriter(this, flags);
  }
  /** Adds bytes regardless of the capacity. */
  push(kernel: Kernel, bytes: Buffer): void {
    if (this.isClosed || bytes.length === 0) return;
    this.chunks.push(bytes);
    this.size += bytes.length;
    this.notify(kernel);
  }
  override read({ kernel }: Thread, length: number): Uint8Array | number {
    if (length === 0) return NOTHING;
    if (this.size === 0) return this.writer.isClosed ? NOTHING : E.AGAIN;
    let count = 0;
    let size = 0;
    while (size < length && count < this.chunks.length)
      size += (this.chunks[count++] as Buffer).length;
    const taken = this.chunks.splice(0, count);
    const bytes = count === 1 ? (taken[0] as Buffer) : Buffer.concat(taken);
    if (size > length) this.chunks.unshift(bytes.subarray(length));
    if (this.size > PIPE_CAPACITY - ATOMIC) this.writer.notify(kernel);
    this.size -= Math.min(size, length);
    return size > length ? bytes.subarray(0, length) : bytes;
  }
  override readiness(): number {
    return (this.size > 0 ? POLL.IN : 0) | (this.writer.isClosed ? POLL.HUP : 0);
  }
  override status(): Status {
    return { mode: S.FIFO | (this.permissions ?? 0o600) };
  }
  override close(kernel: Kernel): void {
    this.isClosed = true;
    this.writer.notify(kernel);
  }
}

export class PipeWriter extends BaseFile {
  readonly reader: PipeReader;
  isClosed = false;

  constructor(reader: PipeReader, flags: number) {
    super(flags | O.WRONLY);
    this.reader = reader;
  }
  override get lockTarget(): PipeReader {
    return this.reader;
  }
  override write({ kernel }: Thread, bytes: Buffer): number {
    if (this.reader.isClosed) return E.PIPE;
    const room = PIPE_CAPACITY - this.reader.size;
    if (room < (bytes.length > ATOMIC ? 1 : bytes.length)) return E.AGAIN;
    this.reader.push(kernel, bytes.subarray(0, room));
    return Math.min(room, bytes.length);
  }
  override readiness(): number {
    const hasRoom = this.reader.size <= PIPE_CAPACITY - ATOMIC;
    return (hasRoom ? POLL.OUT : 0) | (this.reader.isClosed ? POLL.ERR : 0);
  }
  override status(): Status {
    return { mode: S.FIFO | (this.permissions ?? 0o600) };
  }
  override close(kernel: Kernel): void {
    this.isClosed = true;
    this.reader.notify(kernel);
  }
}
