/** Parses and validates the arguments of connect() and listen(). */
import dns from 'node:dns';
import { isIP } from 'node:net';
import type { Call } from '../timer-queue.ts';
import { coded, expectInteger, expectType, missing, outOfRange } from '../wrong-argument.ts';
import { wrongPort, wrongType, wrongValue } from '../wrong-argument.ts';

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
  readonly noDelay?: boolean;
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
  const { port, path, host, localAddress, localPort } = options;
  if (isGiven(path)) return expectType('options.path', 'string', path);
  if (port === undefined) {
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
  expectOptions(options, { autoSelectFamily: 'boolean', lookup: 'function' });
  const { autoSelectFamilyAttemptTimeout: attemptMs, hints } = options;
  if (isGiven(attemptMs)) {
    expectInteger('options.autoSelectFamilyAttemptTimeout', attemptMs, 1, 2 ** 31 - 1);
  }
  if (hints) expectHints(hints);
}
/** Validates the types of the options that are set. */
export function expectOptions(options: object, types: Readonly<Record<string, string>>): void {
  for (const [name, type] of Object.entries(types)) {
    const value: unknown = Reflect.get(options, name);
    if (isGiven(value)) expectType(`options.${name}`, type, value);
  }
}
export function expectTimeout(ms: number, callback: unknown): void {
  expectType('msecs', 'number', ms);
  if (!(ms >= 0 && ms < Infinity)) throw outOfRange('msecs', 'a non-negative finite number', ms);
  if (callback !== undefined) expectType('callback', 'function', callback);
}
export function expectHints(hints: number): void {
  const known = dns.ADDRCONFIG | dns.ALL | dns.V4MAPPED;
  if ((hints & ~known) !== 0) throw wrongValue('hints', hints, 'is invalid');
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
