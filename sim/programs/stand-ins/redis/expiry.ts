/** Parses the expiry options that several commands share. */
import { integer } from './arguments.ts';
import { ReplyError } from './reply.ts';

/** Redis stores times in 64 bits. Here, times beyond 2^53 ms (285,000 years) are rounded. */
const limit = 2 ** 63;
const furthest = limit - 1024;

/** The option's unit in milliseconds, and whether it counts from now. */
const units = {
  EX: [1000, true],
  PX: [1, true],
  EXAT: [1000, false],
  PXAT: [1, false],
} as const;

export type ExpiryOption = keyof typeof units;
const names = Object.keys(units) as ExpiryOption[];

/** Returns the expiry time that the options specify, in milliseconds since 1970. */
export function expiryFrom(
  given: Partial<Record<string, string[]>>,
  now: number,
  command: string,
): number | undefined {
  const name = names.find((option) => given[option] !== undefined);
  if (name === undefined) return undefined;
  const value = integer(given[name]?.[0] ?? '');
  if (value <= 0) throw invalid(command);
  return expiryAt(value, name, now, command);
}

export function expiryAt(
  value: number,
  option: ExpiryOption,
  now: number,
  command: string,
): number {
  const [unit, fromNow] = units[option];
  const at = value * unit + (fromNow ? now : 0);
  if (Math.abs(at) > limit) throw invalid(command);
  return Math.min(at, furthest);
}

export const invalid = (command: string) =>
  new ReplyError(`ERR invalid expire time in '${command}' command`);

/** Counts how many of these options are given, to detect mutually exclusive ones. */
export const countOf = (given: object, ...options: string[]): number =>
  options.filter((name) => name in given).length;
