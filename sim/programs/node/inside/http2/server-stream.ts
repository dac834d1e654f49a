/** The server's end of an HTTP/2 stream: responses, files and pushes. */
import type * as Fs from 'node:fs';
import { fsModule } from '../fs/index.ts';
import { expectOptions } from '../net/arguments.ts';
import { expectFunction, expectType, wrongType } from '../wrong-argument.ts';
import { failure, type Headers } from './frames.ts';
import { copyOf, expectStatus, fieldsOf, REQUEST, requestHeaders, RESPONSE } from './headers.ts';
import { Http2Stream, type Sending } from './stream.ts';

interface FileOptions extends Sending {
  readonly offset?: number;
  readonly length?: number;
  readonly statCheck?: (stats: Fs.Stats, headers: Headers, range: object) => unknown;
  readonly onError?: (error: Error) => void;
}
type Pushed = (error: null, stream: ServerHttp2Stream, headers: Headers) => void;

const fs = fsModule as unknown as typeof Fs;
const WITHOUT_BODY = [204, 205, 304];

export class ServerHttp2Stream extends Http2Stream {
  sentInfoHeaders: Headers[] | undefined;
  private request: Headers = {};

  get pushAllowed(): boolean {
    return !this.closed && !this.owner.closed && this.owner.remoteSettings.enablePush === true;
  }
  protected onHeaders(...args: [Headers, number, string[]]): void {
    this.setRequest(args[0]);
    this.owner.emit('stream', this, ...args);
  }
  private setRequest(headers: Headers): void {
    this.request = headers;
    this.headRequest = headers[':method'] === 'HEAD';
  }
  private expectUnanswered(): void {
    this.expectOpen();
    if (this.headersSent) throw failure('HEADERS_SENT', 'Response has already been initiated.');
  }

  respond(given?: Headers, options: Sending = {}): void {
    this.expectUnanswered();
    expectType('options', 'object', options);
    const own = copyOf(given);
    const status = Number(own[':status']) | 0 || 200;
    const date = options.sendDate !== false && { date: new Date().toUTCString() };
    const headers = Object.assign(copyOf({ ':status': status, ...date }), own);
    headers[':status'] = status;
    expectStatus(status, true);
    const hasBody = !WITHOUT_BODY.includes(status) && !this.headRequest;
    this.sendHeaders(headers, fieldsOf(headers, RESPONSE), hasBody ? options : { endStream: true });
  }
  additionalHeaders(given?: Headers): void {
    this.expectOpen();
    if (this.headersSent) {
      const message = 'Cannot specify additional headers after response initiated';
      throw failure('HEADERS_AFTER_RESPOND', message);
    }
    const headers = copyOf(given);
    expectStatus(Number(headers[':status']), false);
    this.send({ type: 'HEADERS', fields: fieldsOf(headers, RESPONSE) });
    (this.sentInfoHeaders ??= []).push(headers);
  }
  pushStream(given: Headers, ...rest: [Pushed] | [object, Pushed]): void {
    if (!this.pushAllowed)
      throw failure('PUSH_DISABLED', 'HTTP/2 client has disabled push streams');
    if (this.number % 2 === 0) {
      throw failure('NESTED_PUSH', 'A push stream cannot initiate another push stream.');
    }
    const callback = rest.at(-1);
    expectFunction('callback', callback);
    const { ':authority': authority, ':scheme': scheme, host } = this.request;
    const headers = requestHeaders(given, authority ?? host, scheme);
    const fields = fieldsOf(headers, REQUEST);
    const pushed = this.owner.openOwn() as ServerHttp2Stream;
    this.owner.send({ type: 'PUSH_PROMISE', id: this.number, promised: pushed.number, fields });
    pushed.setRequest(headers);
    pushed.receive({ type: 'DATA', isLast: true });
    process.nextTick(callback, null, pushed, headers);
  }

  respondWithFile(path: string, headers?: Headers, options: FileOptions = {}): void {
    this.expectFileResponse(headers, options);
    const fail = (error: Error) => (options.onError ? options.onError(error) : this.destroy(error));
    fs.stat(path, (error, stats) => {
      if (error !== null) return void fail(error);
      if (!stats.isFile()) return void fail(failure('SEND_FILE', 'Directories cannot be sent'));
      const { offset = 0, length = -1 } = options;
      const size = Math.min(stats.size - offset, length < 0 ? Infinity : length);
      this.sendFile([path, {}], stats, { ...headers, 'content-length': size }, options);
    });
  }
  respondWithFD(file: number | { fd: number }, headers?: Headers, options: FileOptions = {}): void {
    this.expectFileResponse(headers, options);
    const fd = typeof file === 'object' ? file?.fd : file;
    if (typeof fd !== 'number') {
      throw wrongType('fd', 'of type number or an instance of FileHandle', file);
    }
    fs.fstat(fd, (error, stats) => {
      if (error !== null) this.destroy(error);
      else this.sendFile(['', { fd, autoClose: false }], stats, { ...headers }, options);
    });
  }
  private expectFileResponse(headers: Headers | undefined, options: FileOptions): void {
    this.expectUnanswered();
    expectOptions(options, { offset: 'number', length: 'number', statCheck: 'function' });
    const status = Number(headers?.[':status']);
    if (!WITHOUT_BODY.includes(status)) return;
    throw failure('PAYLOAD_FORBIDDEN', `Responses with ${status} status must not have a payload`);
  }
  private sendFile(
    [path, how]: [string, object],
    stats: Fs.Stats,
    headers: Headers,
    options: FileOptions,
  ): void {
    const { offset = 0, length = -1, statCheck } = options;
    if (this.closed || statCheck?.call(this, stats, headers, { offset, length }) === false) return;
    if (this.headersSent) return;
    this.respond(headers, options);
    if (this.writableEnded || length === 0) return void this.end();
    const end = length < 0 ? Infinity : offset + length - 1;
    const file = fs.createReadStream(path, { ...how, start: offset, end });
    if (path !== '') this.once('close', () => file.destroy());
    file.on('error', (error) => this.destroy(error)).pipe(this);
  }

  override _write(chunk: Buffer, encoding: string, done: () => void): void {
    if (!this.headersSent && !this.closed) this.respond();
    super._write(chunk, encoding, done);
  }
  override _final(done: () => void): void {
    if (!this.headersSent && !this.closed) this.respond();
    super._final(done);
  }
}
