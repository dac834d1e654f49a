/** String commands, including counters and substrings. */
import * as read from '../arguments.ts';
import { allKeys, reads, writes } from '../command.ts';
import type { Call, Commands, Run } from '../server.ts';
import { addDecimals } from '../values/decimal.ts';
import { countOf, expiryAt, expiryFrom, invalid, type ExpiryOption } from '../expiry.ts';
import { ok, ReplyError, type Reply } from '../reply.ts';

const maxLength = 512 * 1024 * 1024;

const set: Run = (call, key, value, ...rest) => {
  const known = { NX: 0, XX: 0, GET: 0, KEEPTTL: 0, EX: 1, PX: 1, EXAT: 1, PXAT: 1 };
  const given = read.options(rest, known);
  if (countOf(given, 'KEEPTTL', 'EX', 'PX', 'EXAT', 'PXAT') > 1) throw read.syntaxError();
  if (countOf(given, 'NX', 'XX') > 1) throw read.syntaxError();
  const { database, server } = call;
  const expiresAt = expiryFrom(given, server.now(), 'set');
  const before = database.find(key);
  const old = given.GET === undefined ? null : (database.read(key, 'string') ?? null);
  const refused = given.NX !== undefined ? before !== undefined : given.XX && before === undefined;
  if (refused === true) return old;
  store(call, key, value, given.KEEPTTL === undefined ? expiresAt : before?.expiresAt);
  return given.GET === undefined ? ok : old;
};

/** Propagates the expiry as an absolute time, never as a duration. */
function store(call: Call, key: string, value: string, expiresAt?: number): void {
  call.database.put(key, 'string', value, expiresAt);
  const expiry = expiresAt === undefined ? [] : ['PXAT', String(expiresAt)];
  call.propagateAs = [['SET', key, value, ...expiry]];
}

/** Replaces the value and keeps the TTL. */
function replace(call: Call, key: string, value: string): void {
  store(call, key, value, call.database.find(key)?.expiresAt);
}

const setFor =
  (option: ExpiryOption, command: string): Run =>
  (call, key, duration, value) => {
    const amount = read.integer(duration);
    if (amount <= 0) throw invalid(command);
    store(call, key, value, expiryAt(amount, option, call.server.now(), command));
    return ok;
  };

const getAndExpire: Run = (call, key, ...rest) => {
  const { database, server } = call;
  const given = read.options(rest, { EX: 1, PX: 1, EXAT: 1, PXAT: 1, PERSIST: 0 });
  if (Object.keys(given).length > 1) throw read.syntaxError();
  const value = database.read(key, 'string');
  if (value === undefined) return null;
  const expiresAt = expiryFrom(given, server.now(), 'getex');
  if (expiresAt === undefined && given.PERSIST === undefined) return value;
  // Unlike SET, GETEX gives no last millisecond to a key that is due now.
  if (expiresAt === server.now() && !server.timing.hasPassed(expiresAt)) {
    database.delete(key);
    call.propagateAs = [['DEL', key]];
    return value;
  }
  database.expire(key, expiresAt);
  call.propagateAs = [
    expiresAt === undefined ? ['PERSIST', key] : ['PEXPIREAT', key, `${expiresAt}`],
  ];
  return value;
};

const setMany: Run = ({ database }, ...items) => {
  if (items.length % 2 !== 0)
    throw new ReplyError("ERR wrong number of arguments for 'mset' command");
  for (const [key, value] of read.pairs(items)) database.put(key, 'string', value);
  return ok;
};

const setManyNew: Run = ({ database }, ...items) => {
  if (items.length % 2 !== 0) {
    throw new ReplyError("ERR wrong number of arguments for 'msetnx' command");
  }
  if (read.pairs(items).some(([key]) => database.find(key) !== undefined)) return 0;
  for (const [key, value] of read.pairs(items)) database.put(key, 'string', value);
  return 1;
};

function add(call: Call, key: string, amount: bigint): Reply {
  const before = read.bigInteger(call.database.read(key, 'string') ?? '0');
  const after = read.inRange(before + amount, 'ERR increment or decrement would overflow');
  replace(call, key, String(after));
  return after;
}

const addFloat: Run = (call, key, amount) => {
  const before = call.database.read(key, 'string') ?? '0';
  const sum = addDecimals(before, amount, 'ERR value is not a valid float');
  replace(call, key, sum);
  return sum;
};

const append: Run = (call, key, more) => {
  const value = (call.database.read(key, 'string') ?? '') + more;
  checkLength(value.length);
  replace(call, key, value);
  return value.length;
};

const setRange: Run = (call, key, offsetText, part) => {
  const offset = read.integer(offsetText);
  if (offset < 0) throw new ReplyError('ERR offset is out of range');
  const value = call.database.read(key, 'string') ?? '';
  if (part === '') return value.length;
  checkLength(offset + part.length);
  const start = value.slice(0, offset).padEnd(offset, '\0');
  const changed = start + part + value.slice(offset + part.length);
  replace(call, key, changed);
  return changed.length;
};

function checkLength(length: number): void {
  if (length <= maxLength) return;
  throw new ReplyError('ERR string exceeds maximum allowed size (proto-max-bulk-len)');
}

const getRange: Run = ({ database }, key, start, end) => {
  const value = database.read(key, 'string') ?? '';
  return value.slice(...read.sliceOfText(start, end, value.length));
};

const getAndDelete: Run = ({ database }, key) => {
  const value = database.read(key, 'string');
  if (value === undefined) return null;
  database.delete(key);
  return value;
};

export const strings: Commands = {
  get: reads(2, ({ database }, key) => database.read(key, 'string') ?? null),
  set: writes(-3, set),
  setnx: writes(3, (call, key, value) => {
    if (call.database.find(key) !== undefined) return 0;
    store(call, key, value);
    return 1;
  }),
  setex: writes(4, setFor('EX', 'setex')),
  psetex: writes(4, setFor('PX', 'psetex')),
  getset: writes(3, (call, key, value) => {
    const old = call.database.read(key, 'string') ?? null;
    store(call, key, value);
    return old;
  }),
  getdel: writes(2, getAndDelete),
  getex: writes(-2, getAndExpire),
  mget: reads(
    -2,
    ({ database }, ...keys) =>
      keys.map((key) => {
        const entry = database.find(key);
        return entry?.type === 'string' ? entry.value : null;
      }),
    allKeys,
  ),
  mset: writes(-3, setMany, [1, -1, 2]),
  msetnx: writes(-3, setManyNew, [1, -1, 2]),
  incr: writes(2, (call, key) => add(call, key, 1n)),
  decr: writes(2, (call, key) => add(call, key, -1n)),
  incrby: writes(3, (call, key, amount) => add(call, key, read.bigInteger(amount))),
  decrby: writes(3, (call, key, amount) => add(call, key, -read.bigInteger(amount))),
  incrbyfloat: writes(3, addFloat),
  append: writes(3, append),
  strlen: reads(2, ({ database }, key) => (database.read(key, 'string') ?? '').length),
  setrange: writes(4, setRange),
  getrange: reads(4, getRange),
  substr: reads(4, getRange),
};
