/**
 * Replaces the stream to a pino transport's thread. No thread starts and the transport is not
 * loaded. The lines go to standard output as pino wrote them.
 */
import { EventEmitter } from 'node:events';
import { running } from '../../runtime.ts';

export class ThreadStream extends EventEmitter {
  readonly ready = true;
  readonly writableNeedDrain = false;
  closed = false;

  constructor() {
    super();
    process.nextTick(() => this.emit('ready'));
  }
  get writable(): boolean {
    return !this.closed;
  }
  get destroyed(): boolean {
    return this.closed;
  }
  write(text: string): boolean {
    return (running().own.process['stdout'] as NodeJS.WriteStream).write(text);
  }
  flush(done?: () => void): void {
    if (done !== undefined) process.nextTick(done);
  }
  end(): void {
    if (this.closed) return;
    this.closed = true;
    process.nextTick(() => ['finish', 'close'].forEach((event) => this.emit(event)));
  }
  flushSync(): void {}
  ref(): void {}
  unref(): void {}
}
