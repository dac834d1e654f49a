/** The SCAN commands. An element that exists throughout a scan is returned exactly once. */
import { glob, options, positive, syntaxError } from './arguments.ts';
import { ReplyError, type Reply } from './reply.ts';

/**
 * Redis stores a hash or sorted set of up to this size as a listpack, and returns it in one page.
 */
export const compactSize = 128;

export function scanOptions(rest: readonly string[], more: Readonly<Record<string, number>> = {}) {
  const given = options(rest, { MATCH: 1, COUNT: 1, ...more }) as Partial<Record<string, string[]>>;
  const count = given['COUNT'] === undefined ? 10 : positive(given['COUNT'][0] ?? '');
  if (count < 1) throw syntaxError();
  const matches = glob(given['MATCH']?.[0] ?? '*');
  return { count, matches, type: given['TYPE']?.[0]?.toLowerCase() };
}

/**
 * Returns one page of names, each formatted by `show`. The cursor is a position in the order of the
 * names' hashes, so it stays valid when other names are added or removed.
 */
export function scanPage(
  names: readonly string[],
  cursor: string,
  count: number,
  show: (name: string) => readonly Reply[],
  isSmall = false,
): Reply {
  if (!/^\d{1,20}$/.test(cursor)) throw new ReplyError('ERR invalid cursor');
  // A small collection is returned as one page, in its own order.
  if (cursor === '0' && isSmall) return ['0', names.flatMap((name) => show(name))];
  const from = Number(cursor);
  const rest = names
    .map((name) => ({ name, place: hash(name) }))
    .filter(({ place }) => place >= from)
    .sort((one, other) => one.place - other.place);
  // Names with the same hash must share a page, because no cursor can point between them.
  let end = Math.min(count, rest.length);
  while (end > 0 && end < rest.length && rest[end]?.place === rest[end - 1]?.place) end += 1;
  const next = rest[end]?.place ?? 0;
  return [String(next), rest.slice(0, end).flatMap(({ name }) => show(name))];
}

/** 32-bit FNV-1a plus one, because 0 is the cursor that starts a scan. */
function hash(name: string): number {
  let value = 0x811c9dc5;
  for (let index = 0; index < name.length; index++) {
    value = Math.imul(value ^ name.charCodeAt(index), 0x01000193);
  }
  return (value >>> 0) + 1;
}
