/** HTTP/2 frames. Between two simulated ends they are lines of JSON, to keep traces readable. */
import { coded, wrongType } from '../wrong-argument.ts';

export type Headers = Readonly<Record<string, unknown>>;
export type Field = readonly [name: string, value: string, isSensitive?: true];

export interface Frame {
  readonly type:
    | 'SETTINGS'
    | 'HEADERS'
    | 'DATA'
    | 'TRAILERS'
    | 'RST_STREAM'
    | 'PING'
    | 'PONG'
    | 'GOAWAY'
    | 'PUSH_PROMISE';
  /** The stream id. In a GOAWAY, the last stream that was accepted. */
  readonly id?: number;
  /** The id of the stream that is pushed. */
  readonly promised?: number;
  readonly fields?: readonly Field[];
  /** Bytes as latin1 text. */
  readonly data?: string;
  /** In SETTINGS, it marks an acknowledgement. */
  readonly isLast?: boolean;
  readonly code?: number;
  readonly settings?: object;
}

/** The first bytes that each end sends. */
const PREFACE = '{"type":"SETTINGS"';

/** The first chunk of a connection may be shorter than the preface. */
export const mayBePreface = (text: string): boolean =>
  PREFACE.startsWith(text.slice(0, PREFACE.length));

export const failure = (code: string, message: string, Kind: ErrorConstructor = Error): Error =>
  coded(`ERR_HTTP2_${code}`, message, Kind);
export const sessionError = (code: number): Error | undefined =>
  code === 0 ? undefined : failure('SESSION_ERROR', `Session closed with error code ${code}`);
export const goneAway = (): Error =>
  failure('GOAWAY_SESSION', 'New streams cannot be created after receiving a GOAWAY');
export const pingCancelled = (): Error => failure('PING_CANCEL', 'HTTP2 ping cancelled');

export function cancelled(cause: Error | undefined): Error {
  const why = cause === undefined ? '' : ` (caused by: ${cause.message})`;
  const error = failure('STREAM_CANCEL', `The pending stream has been canceled${why}`);
  return Object.assign(error, cause && { cause });
}

export function bytesOf(name: string, view: unknown): Buffer {
  if (ArrayBuffer.isView(view)) return Buffer.from(view.buffer, view.byteOffset, view.byteLength);
  throw wrongType(name, 'an instance of Buffer, TypedArray, or DataView', view);
}
