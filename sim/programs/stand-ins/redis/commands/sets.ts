/** Set commands. */
import * as read from '../arguments.ts';
import { allKeys, reads, writes } from '../command.ts';
import type { Commands, Run } from '../server.ts';
import type { Database } from '../database.ts';
import { ReplyError, set } from '../reply.ts';
import { some } from '../sample.ts';
import { scanOptions, scanPage } from '../scan.ts';

type Combine = (sets: readonly ReadonlySet<string>[]) => string[];

const union: Combine = (sets) => [...new Set(sets.flatMap((one) => [...one]))];
const intersection: Combine = ([first = new Set(), ...rest]) =>
  [...first].filter((member) => rest.every((other) => other.has(member)));
const difference: Combine = ([first = new Set(), ...rest]) =>
  [...first].filter((member) => !rest.some((other) => other.has(member)));

const setsOf = (database: Database, keys: readonly string[]) =>
  keys.map((key) => database.read(key, 'set') ?? new Set<string>());

const combine =
  (how: Combine): Run =>
  ({ database }, ...keys) =>
    set(how(setsOf(database, keys)));

const store =
  (how: Combine): Run =>
  ({ database }, target, ...keys) => {
    const members = how(setsOf(database, keys));
    database.delete(target);
    if (members.length > 0) database.put(target, 'set', new Set(members));
    return members.length;
  };

const add: Run = ({ database }, key, ...members) => {
  const present = database.open(key, 'set');
  const before = present.size;
  for (const member of members) present.add(member);
  if (present.size > before) database.changed(key);
  return present.size - before;
};

const remove: Run = ({ database }, key, ...members) => {
  const present = database.read(key, 'set');
  const count = members.filter((member) => present?.delete(member)).length;
  if (count > 0) database.changed(key);
  return count;
};

const pop: Run = (call, key, count, ...more) => {
  if (more.length > 0) throw read.syntaxError();
  const { database } = call;
  const most = count === undefined ? 1 : read.positive(count);
  const present = database.read(key, 'set');
  const members = some([...(present ?? [])], most);
  for (const member of members) present?.delete(member);
  if (members.length > 0) database.changed(key);
  // Propagate SREM, because SPOP would pick different random members on a replica.
  call.propagateAs = members.length > 0 ? [['SREM', key, ...members]] : [];
  return count === undefined ? (members[0] ?? null) : set(members);
};

const move: Run = ({ database }, from, to, member) => {
  const source = database.read(from, 'set');
  if (source === undefined) return 0;
  database.read(to, 'set');
  if (!source.has(member)) return 0;
  if (from === to) return 1;
  source.delete(member);
  database.changed(from);
  database.open(to, 'set').add(member);
  database.changed(to);
  return 1;
};

const scan: Run = ({ database }, key, cursor, ...rest) => {
  const { count, matches } = scanOptions(rest);
  return scanPage([...(database.read(key, 'set') ?? [])], cursor, count, (member) =>
    matches(member) ? [member] : [],
  );
};

const countCommon: Run = ({ database }, count, ...rest) => {
  const keyCount = read.integer(count, 'ERR numkeys should be greater than 0');
  if (keyCount < 1) throw new ReplyError('ERR numkeys should be greater than 0');
  if (keyCount > rest.length) {
    throw new ReplyError("ERR Number of keys can't be greater than number of args");
  }
  const given = read.options(rest.slice(keyCount), { LIMIT: 1 });
  const limit = given.LIMIT === undefined ? 0 : read.positive(given.LIMIT[0] ?? '', limitRefusal);
  const common = intersection(setsOf(database, rest.slice(0, keyCount))).length;
  return limit === 0 ? common : Math.min(limit, common);
};

const limitRefusal = "ERR LIMIT can't be negative";

export const sets: Commands = {
  sadd: writes(-3, add),
  srem: writes(-3, remove),
  spop: writes(-2, pop),
  smove: writes(4, move, [1, 2, 1]),
  smembers: reads(2, ({ database }, key) => set([...(database.read(key, 'set') ?? [])])),
  scard: reads(2, ({ database }, key) => database.read(key, 'set')?.size ?? 0),
  sismember: reads(3, ({ database }, key, member) =>
    Number(database.read(key, 'set')?.has(member) ?? false),
  ),
  smismember: reads(-3, ({ database }, key, ...members) => {
    const present = database.read(key, 'set');
    return members.map((member) => Number(present?.has(member) ?? false));
  }),
  srandmember: reads(-2, ({ database }, key, count, ...more) => {
    if (more.length > 0) throw read.syntaxError();
    const members = [...(database.read(key, 'set') ?? [])];
    if (count === undefined) return some(members, 1)[0] ?? null;
    return some(members, read.integer(count));
  }),
  sscan: reads(-3, scan),
  sunion: reads(-2, combine(union), allKeys),
  sinter: reads(-2, combine(intersection), allKeys),
  sdiff: reads(-2, combine(difference), allKeys),
  sintercard: reads(-3, countCommon, [0, 0, 0]),
  sunionstore: writes(-3, store(union), allKeys),
  sinterstore: writes(-3, store(intersection), allKeys),
  sdiffstore: writes(-3, store(difference), allKeys),
};
