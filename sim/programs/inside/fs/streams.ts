/** createReadStream and createWriteStream. */
import { Readable, Writable } from 'node:stream';
import { closeSync, openSync, readSync, sync, writeSync } from './files.ts';
import type { PathLike } from './tree.ts';

export interface Options {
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

type Made<Stream> = new (path: PathLike, given?: Options | BufferEncoding) => Stream;

/** Node's classes are functions, and graceful-fs calls them on objects of its own. */
function callable<Stream extends Reading | Writing>({ prototype }: { prototype: Stream }) {
  function Stream(this: Reading | Writing, path: PathLike, given?: Options | BufferEncoding): void {
    const options = optionsOf(given);
    const { highWaterMark, encoding, fd = null } = options;
    if (this instanceof Reading) {
      Reflect.apply(Readable, this, [{ highWaterMark: highWaterMark ?? 65_536, encoding }]);
      this.bytesRead = 0;
    } else {
      Reflect.apply(Writable, this, [{ highWaterMark, defaultEncoding: encoding }]);
      this.bytesWritten = 0;
    }
    Object.assign(this, { path, fd, options });
  }
  Stream.prototype = prototype;
  return Stream as unknown as Made<Stream>;
}

export class Reading extends Readable {
  declare readonly path: PathLike;
  declare fd: number | null;
  declare bytesRead: number;
  declare readonly options: Options;

  override _construct(done: Done): void {
    attempt(done, () => {
      this.fd ??= openSync(this.path, this.options.flags ?? 'r');
      process.nextTick(() => {
        this.emit('open', this.fd);
        this.emit('ready');
      });
    });
  }
  override _read(size: number): void {
    const { start = 0, end = Infinity } = this.options;
    const place = start + this.bytesRead;
    const wanted = Math.min(size, end - place + 1);
    const chunk = Buffer.alloc(Math.max(wanted, 0));
    try {
      const count = wanted <= 0 ? 0 : readSync(this.fd ?? -1, chunk, 0, wanted, place);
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

export class Writing extends Writable {
  declare readonly path: PathLike;
  declare fd: number | null;
  declare bytesWritten: number;
  declare readonly options: Options;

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

export const ReadStream = callable(Reading);
export const WriteStream = callable(Writing);
