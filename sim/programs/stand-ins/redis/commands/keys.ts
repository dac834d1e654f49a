/** Commands for keys of any type: existence, expiry, renaming and scanning. */
import * as read from '../arguments.ts';
import { allKeys, noKeys, reads, writes } from '../command.ts';
import type { Call, Commands, Run } from '../server.ts';
import { copyOf } from '../database.ts';
import { countOf, expiryAt, type ExpiryOption } from '../expiry.ts';
import { unknownSubcommand } from '../missing.ts';
import { ok, ReplyError, status } from '../reply.ts';
import { encodingOf } from '../encoding.ts';
import { scanOptions, scanPage } from '../scan.ts';

const remove: Run = ({ database }, ...keys) => keys.filter((key) => database.delete(key)).length;

const expire =
  (option: ExpiryOption, command: string): Run =>
  (call, key, time, ...rest) => {
    const { database, server } = call;
    const value = read.integer(time);
    const given = expiryConditions(rest);
    const expiresAt = expiryAt(value, option, server.now(), command);
    const entry = database.find(key);
    if (entry === undefined) return 0;
    const before = entry.expiresAt;
    if (given.NX !== undefined && before !== undefined) return 0;
    if (given.XX !== undefined && before === undefined) return 0;
    if (given.GT !== undefined && expiresAt <= (before ?? Infinity)) return 0;
    if (given.LT !== undefined && expiresAt >= (before ?? Infinity)) return 0;
    // During replay or replication, a later command may still extend the key's TTL.
    if (expiresAt <= server.now() && !server.isReplaying) {
      database.delete(key);
      call.propagateAs = [['DEL', key]];
    } else {
      database.expire(key, expiresAt);
      call.propagateAs = [['PEXPIREAT', key, String(expiresAt)]];
    }
    return 1;
  };

function expiryConditions(rest: readonly string[]) {
  const unknown = rest.find((option) => !/^(?:NX|XX|GT|LT)$/i.test(option));
  if (unknown !== undefined) throw new ReplyError(`ERR Unsupported option ${unknown}`);
  const given = read.options(rest, { NX: 0, XX: 0, GT: 0, LT: 0 });
  if (given.NX !== undefined && countOf(given, 'XX', 'GT', 'LT') > 0) {
    throw new ReplyError('ERR NX and XX, GT or LT options at the same time are not compatible');
  }
  if (countOf(given, 'GT', 'LT') > 1) {
    throw new ReplyError('ERR GT and LT options at the same time are not compatible');
  }
  return given;
}

/** TTL and EXPIRETIME. Returns -2 if the key is missing, and -1 if it has no expiry. */
const expiry =
  (format: (expiresAt: number, now: number) => number): Run =>
  ({ database, server }, key) => {
    const entry = database.find(key);
    if (entry === undefined) return -2;
    return entry.expiresAt === undefined ? -1 : format(entry.expiresAt, server.now());
  };

const rename =
  (onlyNew: boolean): Run =>
  ({ database }, from, to) => {
    const entry = database.find(from);
    if (entry === undefined) throw new ReplyError('ERR no such key');
    if (onlyNew && database.find(to) !== undefined) return 0;
    if (from !== to) {
      database.delete(from);
      database.place(to, entry);
    }
    return onlyNew ? 1 : ok;
  };

const copy: Run = ({ database, server }, from, to, ...rest) => {
  const given = read.options(rest, { DB: 1, REPLACE: 0 });
  const target = given.DB === undefined ? database : otherDatabase({ server }, given.DB[0] ?? '');
  if (target === database && from === to) {
    throw new ReplyError('ERR source and destination objects are the same');
  }
  const entry = database.find(from);
  if (entry === undefined) return 0;
  if (target.find(to) !== undefined && given.REPLACE === undefined) return 0;
  target.place(to, copyOf(entry));
  return 1;
};

const move: Run = ({ database, server }, key, index) => {
  const target = otherDatabase({ server }, index);
  if (target === database) throw new ReplyError('ERR source and destination objects are the same');
  const entry = database.find(key);
  if (entry === undefined || target.find(key) !== undefined) return 0;
  database.delete(key);
  target.place(key, entry);
  return 1;
};

export function otherDatabase({ server }: Pick<Call, 'server'>, text: string) {
  const index = read.integer(text, 'ERR value is not an integer or out of range');
  const database = server.databases[index];
  if (database === undefined) throw new ReplyError('ERR DB index is out of range');
  return database;
}

const scan: Run = ({ database }, cursor, ...rest) => {
  const { count, matches, type } = scanOptions(rest, { TYPE: 1 });
  return scanPage(database.keys(), cursor, count, (key) =>
    matches(key) && (type === undefined || database.find(key)?.type === type) ? [key] : [],
  );
};

const object: Run = ({ database }, subcommand, key = '') => {
  const entry = database.find(key);
  switch (subcommand.toUpperCase()) {
    case 'ENCODING':
      return entry === undefined ? null : encodingOf(entry);
    case 'REFCOUNT':
      return entry === undefined ? null : 1;
    case 'FREQ':
      throw new ReplyError(
        'ERR An LFU maxmemory policy is not selected, access frequency not tracked.',
      );
    default:
      throw unknownSubcommand('object', subcommand);
  }
};

const flushAll: Run = ({ server }, ...rest) => {
  checkFlush(rest);
  for (const database of server.databases) database.clear();
  server.changes += 1;
  // Without a new snapshot, a restart would bring the keys back.
  if (server.dump.isEnabled && !server.isReplaying) server.dump.save();
  return ok;
};

const flushOne: Run = ({ server, database }, ...rest) => {
  checkFlush(rest);
  database.clear();
  server.changes += 1;
  return ok;
};

function checkFlush(rest: readonly string[]): void {
  if (Object.keys(read.options(rest, { ASYNC: 0, SYNC: 0 })).length < rest.length) {
    throw read.syntaxError();
  }
}

export const keys: Commands = {
  del: writes(-2, remove, allKeys),
  unlink: writes(-2, remove, allKeys),
  exists: reads(
    -2,
    ({ database }, ...names) => names.filter((key) => database.find(key) !== undefined).length,
    allKeys,
  ),
  touch: reads(
    -2,
    ({ database }, ...names) => names.filter((key) => database.find(key) !== undefined).length,
    allKeys,
  ),
  type: reads(2, ({ database }, key) => status(database.find(key)?.type ?? 'none')),
  expire: writes(-3, expire('EX', 'expire')),
  pexpire: writes(-3, expire('PX', 'pexpire')),
  expireat: writes(-3, expire('EXAT', 'expireat')),
  pexpireat: writes(-3, expire('PXAT', 'pexpireat')),
  ttl: reads(
    2,
    expiry((at, now) => Math.round((at - now) / 1000)),
  ),
  pttl: reads(
    2,
    expiry((at, now) => at - now),
  ),
  expiretime: reads(
    2,
    expiry((at) => Math.round(at / 1000)),
  ),
  pexpiretime: reads(
    2,
    expiry((at) => at),
  ),
  persist: writes(2, ({ database }, key) => {
    if (database.find(key)?.expiresAt === undefined) return 0;
    database.expire(key, undefined);
    return 1;
  }),
  rename: writes(3, rename(false), [1, 2, 1]),
  renamenx: writes(3, rename(true), [1, 2, 1]),
  copy: writes(-3, copy, [1, 2, 1]),
  move: writes(3, move),
  keys: reads(2, ({ database }, pattern) => database.keys().filter(read.glob(pattern)), noKeys),
  randomkey: reads(
    1,
    ({ database }) => {
      const all = database.keys();
      return all[Math.floor(Math.random() * all.length)] ?? null;
    },
    noKeys,
  ),
  dbsize: reads(1, ({ database }) => database.size, noKeys),
  scan: reads(-2, scan, noKeys),
  object: reads(-2, object, [2, 2, 1]),
  flushall: writes(-1, flushAll, noKeys),
  flushdb: writes(-1, flushOne, noKeys),
  swapdb: writes(
    3,
    ({ server }, one, other) => {
      const first = otherDatabase({ server }, one);
      first.swap(otherDatabase({ server }, other));
      return ok;
    },
    noKeys,
  ),
};
