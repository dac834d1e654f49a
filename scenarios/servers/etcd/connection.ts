/** gRPC to one member. It never repeats a request, so that each takes effect at most once. */
import { connect, type ClientHttp2Session, type IncomingHttpHeaders } from 'node:http2';
import { pathOf, type Reply } from './api.ts';
import { decode, encode } from './codec.ts';

export interface Stream {
  send(request: object, isLast?: boolean): void;
  cancel(): void;
}

interface Listener {
  onReply(reply: Reply): void;
  /** `error` is null after a success. */
  onEnd(error: string | null): void;
}

/** A connection is replaced after this much silence: before its first reply, and later. */
const [CONNECT_MS, SILENT_MS] = [2000, 6000];
const [HEAD, CANCEL] = [5, 8];

export class Connection {
  private readonly address: string;
  private session: ClientHttp2Session | undefined;
  private givesUpAt = 0;

  constructor(address: string) {
    this.address = address;
  }

  private connected(): ClientHttp2Session {
    if (performance.now() > this.givesUpAt) this.session?.destroy();
    if (this.session === undefined || this.session.closed || this.session.destroyed) {
      // Each of its streams gets the error too.
      this.session = connect(`http://${this.address}`).on('error', () => {});
      this.givesUpAt = performance.now() + CONNECT_MS;
    }
    return this.session;
  }

  open(method: string, listener: Listener, deadlineMs?: number): Stream {
    const stream = this.connected().request({
      ':method': 'POST',
      ':path': pathOf(method),
      'content-type': 'application/grpc',
      ...(deadlineMs !== undefined && { 'grpc-timeout': `${deadlineMs}m` }),
    });
    let error: string | null = 'no reply';
    let rest = Buffer.alloc(0);
    const onHeaders = ({ 'grpc-status': status, 'grpc-message': why }: IncomingHttpHeaders) => {
      this.givesUpAt = performance.now() + SILENT_MS;
      if (status !== undefined) error = status === '0' ? null : String(why);
    };
    stream.on('response', onHeaders).on('trailers', onHeaders);
    stream.on('data', (chunk: Buffer) => {
      rest = Buffer.concat([rest, chunk]);
      for (let end; rest.length >= HEAD && rest.length >= (end = HEAD + rest.readUInt32BE(1));) {
        listener.onReply(decode(`${method}Reply`, rest.toString('latin1', HEAD, end)));
        rest = rest.subarray(end);
      }
    });
    stream.on('error', () => {}).on('end', () => stream.end());
    stream.on('close', () => listener.onEnd(error));
    return {
      send(request, isLast = false) {
        if (!stream.writable) return;
        const frame = Buffer.from('\0'.repeat(HEAD) + encode(method, request), 'latin1');
        frame.writeUInt32BE(frame.length - HEAD, 1);
        if (isLast) stream.end(frame);
        else stream.write(frame);
      },
      cancel: () => stream.close(CANCEL),
    };
  }
}
