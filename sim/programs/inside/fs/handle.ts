/** FileHandle: an open file whose methods answer with promises. */
import { calls } from './calls.ts';
import * as files from './files.ts';
import { ReadStream, WriteStream, type Reading, type Writing } from './streams.ts';

type Bytes = NodeJS.ArrayBufferView;
type Given<Name extends 'readFile' | 'writeFile' | 'appendFile'> =
  Parameters<(typeof calls)[Name]> extends [unknown, ...infer Rest] ? Rest : never;

export class FileHandle {
  fd: number;
  constructor(fd: number) {
    this.fd = fd;
  }
  // oxlint-disable typescript/require-await: callers expect promises.
  async read(
    into?: Bytes | (files.Range & { readonly buffer?: Bytes }),
    ...given: number[]
  ): Promise<object> {
    const buffer = ArrayBuffer.isView(into) ? into : (into?.buffer ?? Buffer.alloc(16_384));
    const range = ArrayBuffer.isView(into) ? given[0] : into;
    const bytesRead = files.readSync(this.fd, buffer, range, given[1], given[2]);
    return { bytesRead, buffer };
  }
  async write(what: Bytes | string, ...given: unknown[]): Promise<object> {
    return { bytesWritten: files.writeSync(this.fd, what, ...given), buffer: what };
  }
  async writev(all: readonly Bytes[]): Promise<object> {
    const bytesWritten = all.reduce((sum, one) => sum + files.writeSync(this.fd, one), 0);
    return { bytesWritten, buffers: all };
  }
  async readFile(...given: Given<'readFile'>): Promise<string | Buffer> {
    return calls.readFile(this.fd, ...given);
  }
  async writeFile(...given: Given<'writeFile'>): Promise<void> {
    calls.writeFile(this.fd, ...given);
  }
  async appendFile(...given: Given<'appendFile'>): Promise<void> {
    calls.appendFile(this.fd, ...given);
  }
  async stat(): Promise<object> {
    return files.fstatSync(this.fd);
  }
  async truncate(size?: number): Promise<void> {
    files.ftruncateSync(this.fd, size);
  }
  async chmod(): Promise<void> {}
  async chown(): Promise<void> {}
  async utimes(): Promise<void> {}
  async close(): Promise<void> {
    if (this.fd >= 0) files.closeSync(this.fd);
    this.fd = -1;
  }
  // oxlint-enable typescript/require-await
  sync(): Promise<void> {
    return new Promise((resolve, reject) => {
      files.sync(this.fd, (error) => (error === null ? resolve() : reject(error)));
    });
  }
  datasync(): Promise<void> {
    return this.sync();
  }
  createReadStream(options: object = {}): Reading {
    return new ReadStream('', { ...options, fd: this.fd });
  }
  createWriteStream(options: object = {}): Writing {
    return new WriteStream('', { ...options, fd: this.fd });
  }
  async *readLines(): AsyncGenerator<string> {
    const text = String(calls.readFile(this.fd, 'utf8'));
    for (const line of text.replace(/\n$/, '').split('\n')) yield line;
  }
  [Symbol.for('nodejs.asyncDispose')](): Promise<void> {
    return this.close();
  }
}
