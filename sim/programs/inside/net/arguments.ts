/** Parses and validates the arguments of connect() and listen(). */
import { isIP } from 'node:net';
import type { Call } from '../timer-queue.ts';
import { coded, expectType, missing, wrongPort, wrongType } from '../wrong-argument.ts';

type Found = (
  error: Error | null,
  address: string | { address: string }[],
  family?: number,
) => void;

export interface Options {
  readonly host?: string;
  readonly port?: number | string;
  /** A Unix socket, which is reachable only from the same node. */
  readonly path?: string;
  readonly timeout?: number;
  readonly keepAlive?: boolean;
  readonly keepAliveInitialDelay?: number;
  readonly allowHalfOpen?: boolean;
  readonly pauseOnConnect?: boolean;
  readonly highWaterMark?: number;
  readonly readableHighWaterMark?: number;
  readonly writableHighWaterMark?: number;
  readonly signal?: AbortSignal;
  readonly lookup?: (host: string, options: object, found: Found) => void;
  readonly family?: number | string;
  readonly hints?: number;
  readonly localAddress?: string;
  readonly localPort?: number;
  readonly autoSelectFamily?: boolean;
  readonly autoSelectFamilyAttemptTimeout?: number;
  readonly blockList?: { check(address: string, family: string): boolean };
  readonly ipv6Only?: boolean;
  readonly onread?: {
    readonly buffer: Uint8Array | (() => Uint8Array);
    readonly callback: (length: number, buffer: Uint8Array) => unknown;
  };
}

/** 4, 6, or 0 for both. */
export const familyNumber = (family: unknown): number =>
  Number(typeof family === 'string' ? family.replace('IPv', '') : (family ?? 0));

/** HTTP agents pass null for options that are not set. */
export const isGiven = <Value>(value: Value | null | undefined): value is Value =>
  value !== undefined && value !== null;

/** Validates the destination. As in Node, connect() throws synchronously if it is invalid. */
export function expectPlace(options: Options): void {
  const { port, path, host, lookup, localAddress, localPort, autoSelectFamily } = options;
  if (isGiven(path)) return expectType('options.path', 'string', path);
  if (!isGiven(port)) {
    throw missing('The "options" or "port" or "path" argument must be specified');
  }
  if (host) expectType('options.host', 'string', host);
  if (localAddress && isIP(localAddress) === 0) {
    throw coded('ERR_INVALID_IP_ADDRESS', `Invalid IP address: ${localAddress}`, TypeError);
  }
  if (localPort) expectType('options.localPort', 'number', localPort);
  if (typeof port !== 'number' && typeof port !== 'string') {
    throw wrongType('options.port', 'one of type number or string', port);
  }
  expectPort('Port', port);
  if (isGiven(autoSelectFamily))
    expectType('options.autoSelectFamily', 'boolean', autoSelectFamily);
  if (isGiven(lookup)) expectType('options.lookup', 'function', lookup);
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
  if (typeof first === 'string' && !(Number(first) >= 0)) return [{ path: first }, callback];
  const port = typeof first === 'function' ? undefined : (first as number | undefined);
  return [
    {
      ...(port === undefined ? {} : { port }),
      ...(typeof second === 'string' ? { host: second } : {}),
    },
    callback,
  ];
}
