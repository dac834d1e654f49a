/** Hash commands. */
import * as read from '../arguments.ts';
import { reads, writes } from '../command.ts';
import type { Commands, Run } from '../server.ts';
import { addDecimals } from '../values/decimal.ts';
import { map, ok, ReplyError } from '../reply.ts';
import { compactSize, scanOptions, scanPage } from '../scan.ts';
import { some } from '../sample.ts';

const put =
  (name: string): Run =>
  ({ database }, key, ...items) => {
    if (items.length % 2 !== 0) {
      throw new ReplyError(`ERR wrong number of arguments for '${name}' command`);
    }
    const fields = database.open(key, 'hash');
    const before = fields.size;
    for (const [field, value] of read.pairs(items)) fields.set(field, value);
    database.changed(key);
    return name === 'hmset' ? ok : fields.size - before;
  };

const remove: Run = ({ database }, key, ...names) => {
  const fields = database.read(key, 'hash');
  const count = names.filter((name) => fields?.delete(name)).length;
  if (count > 0) database.changed(key);
  return count;
};

const add: Run = ({ database }, key, field, amount) => {
  const by = read.bigInteger(amount);
  const before = database.read(key, 'hash')?.get(field) ?? '0';
  const sum = read.inRange(
    read.bigInteger(before, 'ERR hash value is not an integer') + by,
    'ERR increment or decrement would overflow',
  );
  database.open(key, 'hash').set(field, String(sum));
  database.changed(key);
  return sum;
};

const addFloat: Run = (call, key, field, amount) => {
  const { database } = call;
  read.float(amount);
  const before = database.read(key, 'hash')?.get(field) ?? '0';
  const sum = addDecimals(before, amount, 'ERR hash value is not a float');
  database.open(key, 'hash').set(field, sum);
  database.changed(key);
  call.propagateAs = [['HSET', key, field, sum]];
  return sum;
};

const random: Run = ({ database }, key, ...rest) => {
  const fields = [...(database.read(key, 'hash') ?? [])];
  const [count, withValues] = rest;
  if (count === undefined) return some(fields, 1)[0]?.[0] ?? null;
  const chosen = some(fields, read.integer(count));
  if (withValues === undefined) return chosen.map(([field]) => field);
  if (rest.length > 2 || withValues.toUpperCase() !== 'WITHVALUES') throw read.syntaxError();
  return chosen.flat();
};

const scan: Run = ({ database }, key, cursor, ...rest) => {
  const fields = database.read(key, 'hash') ?? new Map<string, string>();
  const { count, matches } = scanOptions(rest);
  const show = (field: string) => (matches(field) ? [field, fields.get(field) ?? ''] : []);
  return scanPage([...fields.keys()], cursor, count, show, fields.size <= compactSize);
};

export const hashes: Commands = {
  hset: writes(-4, put('hset')),
  hmset: writes(-4, put('hmset')),
  hsetnx: writes(4, ({ database }, key, field, value) => {
    if (database.read(key, 'hash')?.has(field) === true) return 0;
    database.open(key, 'hash').set(field, value);
    database.changed(key);
    return 1;
  }),
  hget: reads(3, ({ database }, key, field) => database.read(key, 'hash')?.get(field) ?? null),
  hmget: reads(-3, ({ database }, key, ...names) => {
    const fields = database.read(key, 'hash');
    return names.map((name) => fields?.get(name) ?? null);
  }),
  hgetall: reads(2, ({ database }, key) => map([...(database.read(key, 'hash') ?? [])].flat())),
  hkeys: reads(2, ({ database }, key) => [...(database.read(key, 'hash')?.keys() ?? [])]),
  hvals: reads(2, ({ database }, key) => [...(database.read(key, 'hash')?.values() ?? [])]),
  hlen: reads(2, ({ database }, key) => database.read(key, 'hash')?.size ?? 0),
  hstrlen: reads(
    3,
    ({ database }, key, field) => database.read(key, 'hash')?.get(field)?.length ?? 0,
  ),
  hexists: reads(3, ({ database }, key, field) =>
    Number(database.read(key, 'hash')?.has(field) ?? false),
  ),
  hdel: writes(-3, remove),
  hincrby: writes(4, add),
  hincrbyfloat: writes(4, addFloat),
  hrandfield: reads(-2, random),
  hscan: reads(-3, scan),
};
