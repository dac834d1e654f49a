/** The many ways in which connect() and listen() can be called. */
import type { Call } from '../timer-queue.ts';
import { missing, wrongPort } from '../wrong-argument.ts';

type Found = (
  error: Error | null,
  address: string | { address: string }[],
  family?: number,
) => void;

export interface Options {
  readonly host?: string;
  readonly port?: number | string;
  /** A Unix socket: reached on the same node only. */
  readonly path?: string;
  readonly timeout?: number;
  readonly keepAlive?: boolean;
  readonly keepAliveInitialDelay?: number;
  readonly allowHalfOpen?: boolean;
  readonly highWaterMark?: number;
  readonly signal?: AbortSignal;
  readonly lookup?: (host: string, options: object, found: Found) => void;
}

/** Agents of http say null where they mean nothing. */
export const isGiven = <Value>(value: Value | null | undefined): value is Value =>
  value !== undefined && value !== null;

/** Without a place to go to, connect() throws at once. */
export function expectPlace({ port, path }: Options): void {
  if (isGiven(path)) return;
  if (!isGiven(port)) {
    throw missing('The "options" or "port" or "path" argument must be specified');
  }
  expectPort('Port', port);
}
export function expectPort(name: string, port: unknown): void {
  const isNumeric = typeof port === 'number' || (typeof port === 'string' && port.trim() !== '');
  const number = isNumeric ? Number(port) : Number.NaN;
  if (!Number.isInteger(number) || number < 0 || number > 65_535) throw wrongPort(name, port);
}

/** (options, callback), (port, host, callback), (path, callback) → options and callback. */
export function normalize(given: readonly unknown[]): [Options, Call | null] {
  const all = Array.isArray(given[0]) ? (given[0] as unknown[]) : given;
  const last = all.at(-1);
  const callback = typeof last === 'function' ? (last as Call) : null;
  const [first, second] = all;
  if (typeof first === 'object' && first !== null) return [first, callback];
  if (typeof first === 'string' && !/^\d+$/.test(first)) return [{ path: first }, callback];
  const port = typeof first === 'function' ? undefined : (first as number | undefined);
  return [
    {
      ...(port === undefined ? {} : { port }),
      ...(typeof second === 'string' ? { host: second } : {}),
    },
    callback,
  ];
}
