/** createReadStream and createWriteStream. */
import { Readable, Writable } from 'node:stream';
import { closeSync, openSync, readSync, sync, writeSync } from './files.ts';
import type { PathLike } from './tree.ts';

interface Options {
  readonly flags?: string;
  readonly mode?: number;
  readonly encoding?: BufferEncoding;
  readonly fd?: number;
  readonly start?: number;
  readonly end?: number;
  readonly highWaterMark?: number;
  /** Syncs before it closes. */
  readonly flush?: boolean;
}
const optionsOf = (given?: Options | BufferEncoding): Options =>
  typeof given === 'string' ? { encoding: given } : (given ?? {});
type Done = (error?: Error | null) => void;

/** Does what may throw, and tells. */
function attempt(done: Done, work: () => void): void {
  try {
    work();
  } catch (error) {
    done(error as Error);
    return;
  }
  done();
}

export class ReadStream extends Readable {
  readonly path: PathLike;
  fd: number | null;
  bytesRead = 0;
  private place: number;
  private readonly end: number;
  private readonly flags: string;

  constructor(path: PathLike, given?: Options | BufferEncoding) {
    const {
      start = 0,
      end = Infinity,
      fd,
      encoding,
      highWaterMark = 65_536,
      flags,
    } = optionsOf(given);
    super({ highWaterMark, ...(encoding === undefined ? {} : { encoding }) });
    this.path = path;
    this.fd = fd ?? null;
    this.place = start;
    this.end = end;
    this.flags = flags ?? 'r';
  }
  override _construct(done: Done): void {
    attempt(done, () => {
      this.fd ??= openSync(this.path, this.flags);
      process.nextTick(() => {
        this.emit('open', this.fd);
        this.emit('ready');
      });
    });
  }
  override _read(size: number): void {
    const wanted = Math.min(size, this.end - this.place + 1);
    const chunk = Buffer.alloc(Math.max(wanted, 0));
    try {
      const count = wanted <= 0 ? 0 : readSync(this.fd ?? -1, chunk, 0, wanted, this.place);
      this.place += count;
      this.bytesRead += count;
      this.push(count === 0 ? null : chunk.subarray(0, count));
    } catch (error) {
      this.destroy(error as Error);
    }
  }
  override _destroy(error: Error | null, done: Done): void {
    if (this.fd !== null) closeSync(this.fd);
    this.fd = null;
    done(error);
  }
  close(done?: () => void): void {
    if (done !== undefined) this.once('close', done);
    this.destroy();
  }
}

export class WriteStream extends Writable {
  readonly path: PathLike;
  fd: number | null;
  bytesWritten = 0;
  private readonly options: Options;

  constructor(path: PathLike, given?: Options | BufferEncoding) {
    const options = optionsOf(given);
    const { highWaterMark = 16_384, encoding } = options;
    super({ highWaterMark, ...(encoding === undefined ? {} : { defaultEncoding: encoding }) });
    this.path = path;
    this.fd = options.fd ?? null;
    this.options = options;
  }
  override _construct(done: Done): void {
    attempt(done, () => {
      this.fd ??= openSync(this.path, this.options.flags ?? 'w', this.options.mode);
      process.nextTick(() => {
        this.emit('open', this.fd);
        this.emit('ready');
      });
    });
  }
  override _write(chunk: Buffer, _encoding: unknown, done: Done): void {
    attempt(done, () => {
      const { start } = this.options;
      const position = start === undefined ? null : start + this.bytesWritten;
      this.bytesWritten += writeSync(this.fd ?? -1, chunk, { position });
    });
  }
  override _final(done: Done): void {
    if (this.options.flush !== true || this.fd === null) done();
    else sync(this.fd, done);
  }
  override _destroy(error: Error | null, done: Done): void {
    if (this.fd !== null) closeSync(this.fd);
    this.fd = null;
    done(error);
  }
  close(done?: () => void): void {
    if (done !== undefined) this.once('close', done);
    this.end();
  }
}
