/** Commands on several sorted sets (union, intersection, difference), and the pop commands. */
import * as read from '../arguments.ts';
import { noKeys, reads, writes } from '../command.ts';
import type { Call, Commands, Run } from '../server.ts';
import { waitFor, type Attempt } from '../execution.ts';
import { double, noArray, ReplyError } from '../reply.ts';
import type { Scored, SortedSet } from '../values/sorted-set.ts';
import { timeout } from './lists.ts';
import { listed, storeMembers } from './sorted-sets.ts';

type Operation = 'union' | 'inter' | 'diff';
type Weighed = ReadonlyMap<string, number>;

const joins: Readonly<Record<string, (one: number, other: number) => number>> = {
  // Infinities of both signs cancel out.
  SUM: (one, other) => (Number.isNaN(one + other) ? 0 : one + other),
  MIN: Math.min,
  MAX: Math.max,
};

/** The members of a set or sorted set, with their scores multiplied by `weight`. */
function weighed({ database }: Call, key: string, weight: number): Weighed {
  const entry = database.find(key);
  if (entry?.type === 'set') return new Map([...entry.value].map((member) => [member, weight]));
  const members = database.read(key, 'zset')?.ordered ?? [];
  return new Map(members.map(({ member, score }) => [member, score * weight || 0]));
}

function combined(sets: readonly Weighed[], operation: Operation, how: string): Scored[] {
  const [first = new Map<string, number>(), ...rest] = sets;
  const join = joins[how.toUpperCase()];
  if (join === undefined) throw read.syntaxError();
  const members =
    operation === 'union'
      ? [...new Set(sets.flatMap((set) => [...set.keys()]))]
      : [...first.keys()].filter((member) =>
          operation === 'inter'
            ? rest.every((set) => set.has(member))
            : !rest.some((set) => set.has(member)),
        );
  const scored = members.map((member) => {
    const scores = sets.flatMap((set) => set.get(member) ?? []);
    return { member, score: scores.reduce((one, other) => join(one, other)) };
  });
  return scored.sort(
    (one, other) => one.score - other.score || (one.member < other.member ? -1 : 1),
  );
}

/** `numkeys key … [WEIGHTS …] [AGGREGATE …] [WITHSCORES]` */
function combine(call: Call, name: string, operation: Operation, words: readonly string[]) {
  const count = read.integer(words[0] ?? '');
  if (count < 1) {
    throw new ReplyError(`ERR at least 1 input key is needed for '${name}' command`);
  }
  if (words.length < count + 1) throw read.syntaxError();
  const keys = words.slice(1, count + 1);
  const known: Record<string, number> = { WITHSCORES: 0 };
  if (operation !== 'diff') Object.assign(known, { WEIGHTS: count, AGGREGATE: 1 });
  const given = read.options(words.slice(count + 1), known);
  const weights = (given['WEIGHTS'] ?? []).map((weight) =>
    read.float(weight, 'ERR weight value is not a float'),
  );
  const sets = keys.map((key, index) => weighed(call, key, weights[index] ?? 1));
  const members = combined(sets, operation, given['AGGREGATE']?.[0] ?? 'SUM');
  return { members, withScores: given['WITHSCORES'] !== undefined };
}

const answered =
  (operation: Operation): Run =>
  (call, ...words) => {
    const { members, withScores } = combine(call, `z${operation}`, operation, words);
    return listed(call, members, withScores);
  };

const stored =
  (operation: Operation): Run =>
  (call, target, ...words) => {
    const name = `z${operation}store`;
    const { members, withScores } = combine(call, name, operation, words);
    if (withScores) throw read.syntaxError();
    return storeMembers(call, target, members);
  };

const common: Run = (call, ...words) => {
  const count = read.positive(words[0] ?? '');
  const limited = words.slice(count + 1);
  const given = read.options(limited, { LIMIT: 1 });
  const limit = read.positive(given.LIMIT?.[0] ?? '0', "ERR LIMIT can't be negative");
  const { members } = combine(call, 'zintercard', 'inter', words.slice(0, count + 1));
  return limit === 0 ? members.length : Math.min(limit, members.length);
};

type End = 'MIN' | 'MAX';

/** Pops members from one end, and propagates that as ZPOPMIN or ZPOPMAX. */
function take(call: Call, key: string, set: SortedSet, end: End, count: number): Scored[] {
  const members = end === 'MIN' ? set.ordered.slice(0, count) : set.ordered.slice(-count).reverse();
  for (const { member } of members) set.delete(member);
  if (members.length > 0) call.database.changed(key);
  call.propagateAs = members.length > 0 ? [[`ZPOP${end}`, key, String(members.length)]] : [];
  return members;
}

const pop =
  (end: End): Run =>
  (call, key, count, ...more) => {
    if (more.length > 0) throw read.syntaxError();
    const most = count === undefined ? 1 : read.positive(count);
    const set = call.database.read(key, 'zset');
    const members = set === undefined || most === 0 ? [] : take(call, key, set, end, most);
    // Without a count, the reply is a flat array in both RESP2 and RESP3.
    if (count !== undefined) return listed(call, members, true);
    return members.flatMap(({ member, score }) => [member, double(score)]);
  };

/** The first of the sorted sets that has any members. */
function firstOf({ database }: Call, keys: readonly string[]): [string, SortedSet] | undefined {
  for (const key of keys) {
    const set = database.read(key, 'zset');
    if (set !== undefined) return [key, set];
  }
  return undefined;
}

const waitToPop =
  (end: End): Run =>
  (call, ...words) => {
    const keys = words.slice(0, -1);
    const attempt: Attempt = (now, ready) => {
      const [key, set] = firstOf(now, ready) ?? [];
      if (key === undefined || set === undefined) return undefined;
      return take(now, key, set, end, 1).flatMap(({ member, score }) => [
        key,
        member,
        double(score),
      ]);
    };
    return waitFor(
      call,
      { keys, type: 'zset' },
      timeout(words.at(-1) ?? ''),
      attempt,
      () => noArray,
    );
  };

function popFromFirst(words: readonly string[]) {
  const count = read.integer(words[0] ?? '', 'ERR numkeys should be greater than 0');
  if (count < 1) throw new ReplyError('ERR numkeys should be greater than 0');
  const keys = words.slice(1, count + 1);
  const end = (words[count + 1] ?? '').toUpperCase();
  if (end !== 'MIN' && end !== 'MAX') throw read.syntaxError();
  const given = read.options(words.slice(count + 2), { COUNT: 1 });
  const most = read.integer(given.COUNT?.[0] ?? '1', 'ERR count should be greater than 0');
  if (most < 1) throw new ReplyError('ERR count should be greater than 0');
  const attempt: Attempt = (call, ready) => {
    const [key, set] = firstOf(call, ready) ?? [];
    if (key === undefined || set === undefined) return undefined;
    const members = take(call, key, set, end, most);
    return [key, members.map(({ member, score }) => [member, double(score)])];
  };
  return { keys, attempt };
}

export const sortedSetGroups: Commands = {
  zunion: reads(-3, answered('union'), noKeys),
  zinter: reads(-3, answered('inter'), noKeys),
  zdiff: reads(-3, answered('diff'), noKeys),
  zunionstore: writes(-4, stored('union')),
  zinterstore: writes(-4, stored('inter')),
  zdiffstore: writes(-4, stored('diff')),
  zintercard: reads(-3, common, noKeys),
  zpopmin: writes(-2, pop('MIN')),
  zpopmax: writes(-2, pop('MAX')),
  bzpopmin: writes(-3, waitToPop('MIN'), [1, -2, 1], 'blocking', 'noscript'),
  bzpopmax: writes(-3, waitToPop('MAX'), [1, -2, 1], 'blocking', 'noscript'),
  zmpop: writes(
    -4,
    (call, ...words) => {
      const { keys, attempt } = popFromFirst(words);
      return attempt(call, keys) ?? noArray;
    },
    noKeys,
  ),
  bzmpop: writes(
    -5,
    (call, time, ...words) => {
      const { keys, attempt } = popFromFirst(words);
      return waitFor(call, { keys, type: 'zset' }, timeout(time), attempt, () => noArray);
    },
    noKeys,
    'blocking',
    'noscript',
  ),
};
