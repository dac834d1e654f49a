/** List commands. */
import * as read from '../arguments.ts';
import { noKeys, reads, writes } from '../command.ts';
import type { Call, Commands, Run } from '../server.ts';
import { waitFor, type Attempt } from '../execution.ts';
import { noArray, ok, ReplyError, type Reply } from '../reply.ts';

type End = 'LEFT' | 'RIGHT';

const put = (items: string[], end: End, item: string) =>
  end === 'LEFT' ? items.unshift(item) : items.push(item);
const take = (items: string[], end: End) => (end === 'LEFT' ? items.shift() : items.pop());
const popName = (end: End) => (end === 'LEFT' ? 'LPOP' : 'RPOP');

const pushItems =
  (end: End, needsKey: boolean): Run =>
  ({ database }, key, ...added) => {
    if (needsKey && database.read(key, 'list') === undefined) return 0;
    const items = database.open(key, 'list');
    for (const item of added) put(items, end, item);
    database.changed(key);
    return items.length;
  };

const popItems =
  (end: End): Run =>
  ({ database }, key, count, ...more) => {
    if (more.length > 0) throw read.syntaxError();
    const most = count === undefined ? 1 : read.positive(count);
    const items = database.read(key, 'list');
    if (items === undefined) return count === undefined ? null : noArray;
    const taken: string[] = [];
    while (taken.length < most && items.length > 0) taken.push(take(items, end) ?? '');
    if (taken.length > 0) database.changed(key);
    return count === undefined ? (taken[0] ?? null) : taken;
  };

function endOf(text: string): End {
  const end = text.toUpperCase();
  if (end !== 'LEFT' && end !== 'RIGHT') throw read.syntaxError();
  return end;
}

/** Moves one item between lists. Returns undefined if the source is empty. */
function move(call: Call, from: string, to: string, out: End, into: End): Reply | undefined {
  const { database } = call;
  const source = database.read(from, 'list');
  if (source === undefined) return undefined;
  database.read(to, 'list');
  const item = take(source, out) ?? '';
  // Put the item back before `changed` runs, which would delete the list if it were empty.
  if (from === to) put(source, into, item);
  database.changed(from);
  if (from !== to) {
    put(database.open(to, 'list'), into, item);
    database.changed(to);
  }
  call.propagateAs = [['LMOVE', from, to, out, into]];
  return item;
}

/** Parses a timeout in seconds, and returns milliseconds. */
export function timeout(text: string): number {
  const seconds = read.float(text, 'ERR timeout is not a float or out of range');
  if (seconds < 0) throw new ReplyError('ERR timeout is negative');
  if (seconds > 1e12) throw new ReplyError('ERR timeout is out of range');
  return Math.ceil(seconds * 1000);
}

const waitToMove = (call: Call, from: string, to: string, out: End, into: End, time: string) =>
  waitFor(
    call,
    { keys: [from], type: 'list' },
    timeout(time),
    (now) => move(now, from, to, out, into),
    () => noArray,
  );

const waitToPop =
  (end: End): Run =>
  (call, ...words) => {
    const keys = words.slice(0, -1);
    const attempt: Attempt = (now, ready) => {
      const key = ready.find((name) => now.database.read(name, 'list') !== undefined);
      const items = key === undefined ? undefined : now.database.read(key, 'list');
      if (key === undefined || items === undefined) return undefined;
      const item = take(items, end) ?? '';
      now.database.changed(key);
      now.propagateAs = [[popName(end), key]];
      return [key, item];
    };
    return waitFor(
      call,
      { keys, type: 'list' },
      timeout(words.at(-1) ?? ''),
      attempt,
      () => noArray,
    );
  };

/** LMPOP and BLMPOP: pops several items from the first list that is not empty. */
function popFromFirst(rest: readonly string[]) {
  const count = read.integer(rest[0] ?? '', 'ERR numkeys should be greater than 0');
  if (count < 1) throw new ReplyError('ERR numkeys should be greater than 0');
  const keys = rest.slice(1, count + 1);
  if (rest.length < count + 2) throw read.syntaxError();
  const end = endOf(rest[count + 1] ?? '');
  const given = read.options(rest.slice(count + 2), { COUNT: 1 });
  const most = read.integer(given.COUNT?.[0] ?? '1', 'ERR count should be greater than 0');
  if (most < 1) throw new ReplyError('ERR count should be greater than 0');
  const attempt: Attempt = (now, ready) => {
    const key = ready.find((name) => now.database.read(name, 'list') !== undefined);
    if (key === undefined) return undefined;
    now.propagateAs = [[popName(end), key, String(most)]];
    return [key, popItems(end)(now, key, String(most))];
  };
  return { keys, attempt };
}

const at = (items: readonly string[], index: number) => (index < 0 ? items.length + index : index);

const insert: Run = ({ database }, key, where, pivot, item) => {
  const side = where.toUpperCase();
  if (side !== 'BEFORE' && side !== 'AFTER') throw read.syntaxError();
  const items = database.read(key, 'list');
  if (items === undefined) return 0;
  const place = items.indexOf(pivot);
  if (place === -1) return -1;
  items.splice(side === 'BEFORE' ? place : place + 1, 0, item);
  database.changed(key);
  return items.length;
};

/** LREM: removes `count` equal items, from the tail if `count` is negative. 0 removes all. */
const remove: Run = ({ database }, key, countText, item) => {
  const count = read.integer(countText);
  const items = database.read(key, 'list');
  if (items === undefined) return 0;
  const places = items.flatMap((one, index) => (one === item ? [index] : []));
  const chosen = count < 0 ? places.slice(count) : places.slice(0, count === 0 ? Infinity : count);
  for (const place of chosen.toReversed()) items.splice(place, 1);
  if (chosen.length > 0) database.changed(key);
  return chosen.length;
};

const position: Run = ({ database }, key, item, ...rest) => {
  const given = read.options(rest, { RANK: 1, COUNT: 1, MAXLEN: 1 });
  const rank = read.integer(given.RANK?.[0] ?? '1');
  if (rank === 0) {
    throw new ReplyError(
      "ERR RANK can't be zero: use 1 to start from the first match, 2 from the second ... or use " +
        'negative to start from the end of the list',
    );
  }
  const count = read.positive(given.COUNT?.[0] ?? '1', "ERR COUNT can't be negative");
  const most = read.positive(given.MAXLEN?.[0] ?? '0', "ERR MAXLEN can't be negative");
  const items = database.read(key, 'list') ?? [];
  const places = items.map((_item, index) => index);
  if (rank < 0) places.reverse();
  const found = places
    .slice(0, most === 0 ? Infinity : most)
    .filter((index) => items[index] === item)
    .slice(Math.abs(rank) - 1);
  if (given.COUNT === undefined) return found[0] ?? null;
  return count === 0 ? found : found.slice(0, count);
};

export const lists: Commands = {
  lpush: writes(-3, pushItems('LEFT', false)),
  rpush: writes(-3, pushItems('RIGHT', false)),
  lpushx: writes(-3, pushItems('LEFT', true)),
  rpushx: writes(-3, pushItems('RIGHT', true)),
  lpop: writes(-2, popItems('LEFT')),
  rpop: writes(-2, popItems('RIGHT')),
  llen: reads(2, ({ database }, key) => database.read(key, 'list')?.length ?? 0),
  lrange: reads(4, ({ database }, key, start, end) => {
    const items = database.read(key, 'list') ?? [];
    return items.slice(...read.slice(start, end, items.length));
  }),
  lindex: reads(3, ({ database }, key, index) => {
    const items = database.read(key, 'list') ?? [];
    return items[at(items, read.integer(index))] ?? null;
  }),
  lset: writes(4, ({ database }, key, index, item) => {
    const items = database.read(key, 'list');
    if (items === undefined) throw new ReplyError('ERR no such key');
    const place = at(items, read.integer(index));
    if (items[place] === undefined) throw new ReplyError('ERR index out of range');
    items[place] = item;
    database.changed(key);
    return ok;
  }),
  ltrim: writes(4, ({ database }, key, start, end) => {
    const items = database.read(key, 'list') ?? [];
    const kept = items.slice(...read.slice(start, end, items.length));
    if (kept.length === items.length) return ok;
    items.splice(0, items.length, ...kept);
    database.changed(key);
    return ok;
  }),
  linsert: writes(5, insert),
  lrem: writes(4, remove),
  lpos: reads(-3, position),
  lmove: writes(
    5,
    (call, from, to, out, into) => move(call, from, to, endOf(out), endOf(into)) ?? null,
    [1, 2, 1],
  ),
  rpoplpush: writes(
    3,
    (call, from, to) => move(call, from, to, 'RIGHT', 'LEFT') ?? null,
    [1, 2, 1],
  ),
  lmpop: writes(
    -4,
    (call, ...rest) => {
      const { keys, attempt } = popFromFirst(rest);
      return attempt(call, keys) ?? noArray;
    },
    noKeys,
  ),
  blpop: writes(-3, waitToPop('LEFT'), [1, -2, 1], 'blocking', 'noscript'),
  brpop: writes(-3, waitToPop('RIGHT'), [1, -2, 1], 'blocking', 'noscript'),
  blmove: writes(
    6,
    (call, from, to, out, into, time) => waitToMove(call, from, to, endOf(out), endOf(into), time),
    [1, 2, 1],
    'blocking',
    'noscript',
  ),
  brpoplpush: writes(
    4,
    (call, from, to, time) => waitToMove(call, from, to, 'RIGHT', 'LEFT', time),
    [1, 2, 1],
    'blocking',
    'noscript',
  ),
  blmpop: writes(
    -5,
    (call, time, ...rest) => {
      const { keys, attempt } = popFromFirst(rest);
      return waitFor(call, { keys, type: 'list' }, timeout(time), attempt, () => noArray);
    },
    noKeys,
    'blocking',
    'noscript',
  ),
};
