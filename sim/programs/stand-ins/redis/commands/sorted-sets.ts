/** Commands on a single sorted set. */
import * as read from '../arguments.ts';
import { reads, writes } from '../command.ts';
import type { Call, Commands, Run } from '../server.ts';
import { countOf } from '../expiry.ts';
import { byLex, byRank, byScore, membersOf, rangeOptions, type Range } from '../values/ranges.ts';
import { double, formatNumber, ReplyError, type Reply } from '../reply.ts';
import { some } from '../sample.ts';
import { compactSize, scanOptions, scanPage } from '../scan.ts';
import { SortedSet, type Scored } from '../values/sorted-set.ts';

const none = new SortedSet();
const find = ({ database }: Call, key: string) => database.read(key, 'zset') ?? none;

/** Lists members, optionally with their scores. RESP3 has an array for each pair. */
export function listed({ client }: Call, members: readonly Scored[], withScores: boolean): Reply {
  if (!withScores) return members.map(({ member }) => member);
  return client.version === 3
    ? members.map(({ member, score }) => [member, double(score)])
    : members.flatMap(({ member, score }) => [member, double(score)]);
}

const flags = new Set(['NX', 'XX', 'GT', 'LT', 'CH', 'INCR']);

function addOptions(rest: readonly string[]) {
  let count = 0;
  while (flags.has((rest[count] ?? '').toUpperCase())) count += 1;
  const given = read.options(rest.slice(0, count), { NX: 0, XX: 0, GT: 0, LT: 0, CH: 0, INCR: 0 });
  const items = rest.slice(count);
  if (items.length === 0 || items.length % 2 !== 0) throw read.syntaxError();
  if (countOf(given, 'NX', 'XX') > 1) {
    throw new ReplyError('ERR XX and NX options at the same time are not compatible');
  }
  if (countOf(given, 'GT', 'LT', 'NX') > 1) {
    throw new ReplyError('ERR GT, LT, and/or NX options at the same time are not compatible');
  }
  if (given.INCR !== undefined && items.length > 2) {
    throw new ReplyError('ERR INCR option supports a single increment-element pair');
  }
  return {
    given,
    items: read.pairs(items).map(([score, member]) => ({ score: read.float(score), member })),
  };
}

const add: Run = ({ database }, key, ...rest) => {
  const { given, items } = addOptions(rest);
  const before = database.read(key, 'zset');
  if (before === undefined && given.XX !== undefined) return given.INCR === undefined ? 0 : null;
  const set = database.open(key, 'zset');
  let added = 0;
  let changed = 0;
  let last: number | undefined;
  for (const { member, score } of items) {
    const old = set.score(member);
    const next = given.INCR === undefined ? score : score + (old ?? 0);
    if (Number.isNaN(next)) throw new ReplyError('ERR resulting score is not a number (NaN)');
    if (old === undefined ? given.XX !== undefined : given.NX !== undefined) continue;
    if (old !== undefined && given.GT !== undefined && next <= old) continue;
    if (old !== undefined && given.LT !== undefined && next >= old) continue;
    last = next;
    if (set.put(member, next)) added += 1;
    else if (next !== old) changed += 1;
  }
  if (added + changed > 0 || set.size === 0) database.changed(key);
  if (given.INCR !== undefined) return last === undefined ? null : double(last);
  return given.CH === undefined ? added : added + changed;
};

const range =
  (wanted?: Parameters<typeof rangeOptions>[1]): Run =>
  (call, key, one, other, ...rest) => {
    const asked = rangeOptions(rest, wanted);
    return listed(call, membersOf(find(call, key), one, other, asked), asked.withScores);
  };

const storeRange: Run = (call, target, key, one, other, ...rest) => {
  const asked: Range = rangeOptions(rest);
  if (asked.withScores) throw read.syntaxError();
  return storeMembers(call, target, membersOf(find(call, key), one, other, asked));
};

export function storeMembers(call: Call, target: string, members: readonly Scored[]): number {
  const { database } = call;
  database.delete(target);
  if (members.length === 0) return 0;
  const set = new SortedSet();
  for (const { member, score } of members) set.put(member, score);
  database.put(target, 'zset', set);
  return set.size;
}

type Part = typeof byScore;

const count =
  (part: Part): Run =>
  (call, key, min, max) => {
    const [from, to] = part(find(call, key), min, max);
    return Math.max(0, to - from);
  };

const removePart =
  (part: Part): Run =>
  (call, key, min, max) => {
    const set = find(call, key);
    const members = set.ordered.slice(...part(set, min, max));
    for (const { member } of members) set.delete(member);
    if (members.length > 0) call.database.changed(key);
    return members.length;
  };

const remove: Run = (call, key, ...members) => {
  const set = find(call, key);
  const removed = members.filter((member) => set.delete(member)).length;
  if (removed > 0) call.database.changed(key);
  return removed;
};

const rank =
  (isReversed: boolean): Run =>
  (call, key, member) => {
    const set = find(call, key);
    const place = set.rank(member);
    if (place === undefined) return null;
    return isReversed ? set.size - 1 - place : place;
  };

const random: Run = (call, key, countText, withScores, ...more) => {
  const members = find(call, key).ordered;
  if (countText === undefined) return some(members, 1)[0]?.member ?? null;
  if (more.length > 0 || (withScores !== undefined && withScores.toUpperCase() !== 'WITHSCORES')) {
    throw read.syntaxError();
  }
  return listed(call, some(members, read.integer(countText)), withScores !== undefined);
};

const scan: Run = (call, key, cursor, ...rest) => {
  const set = find(call, key);
  const { count: most, matches } = scanOptions(rest);
  const names = set.ordered.map(({ member }) => member);
  const show = (member: string) =>
    matches(member) ? [member, formatNumber(set.score(member) ?? 0)] : [];
  return scanPage(names, cursor, most, show, set.size <= compactSize);
};

const scoreOf = (set: SortedSet, member: string): Reply => {
  const score = set.score(member);
  return score === undefined ? null : double(score);
};

export const sortedSets: Commands = {
  zadd: writes(-4, add),
  zincrby: writes(4, (call, key, amount, member) => add(call, key, 'INCR', amount, member)),
  zrem: writes(-3, remove),
  zcard: reads(2, (call, key) => find(call, key).size),
  zscore: reads(3, (call, key, member) => scoreOf(find(call, key), member)),
  zmscore: reads(-3, (call, key, ...members) =>
    members.map((member) => scoreOf(find(call, key), member)),
  ),
  zrank: reads(3, rank(false)),
  zrevrank: reads(3, rank(true)),
  zrange: reads(-4, range()),
  zrevrange: reads(-4, range({ by: 'rank', isReversed: true })),
  zrangebyscore: reads(-4, range({ by: 'score', isReversed: false })),
  zrevrangebyscore: reads(-4, range({ by: 'score', isReversed: true })),
  zrangebylex: reads(-4, range({ by: 'lex', isReversed: false })),
  zrevrangebylex: reads(-4, range({ by: 'lex', isReversed: true })),
  zrangestore: writes(-5, storeRange, [1, 2, 1]),
  zcount: reads(4, count(byScore)),
  zlexcount: reads(4, count(byLex)),
  zremrangebyscore: writes(4, removePart(byScore)),
  zremrangebylex: writes(4, removePart(byLex)),
  zremrangebyrank: writes(4, removePart(byRank)),
  zrandmember: reads(-2, random),
  zscan: reads(-3, scan),
};
