/** Stream commands that need no consumer group. */
import * as read from '../arguments.ts';
import { noKeys, reads, writes } from '../command.ts';
import type { Call, Commands, Run } from '../server.ts';
import { waitFor, type Attempt } from '../execution.ts';
import { map, noArray, ok, ReplyError, type Reply } from '../reply.ts';
import { bound, idFrom, limitFrom, shown, trim, type Limit } from '../values/stream-arguments.ts';
import {
  compareIds,
  firstId,
  following,
  lastId,
  formatId,
  maxSeq,
  type Id,
  type Stream,
} from '../values/stream.ts';

const tooSmall = 'ERR The ID specified in XADD is equal or smaller than the target stream top item';

/** The id of a new entry: `*`, `5-*` or one that the client has chosen. */
function nextId(stream: Stream | undefined, text: string, now: number): Id {
  const last = stream?.lastId ?? firstId;
  if (compareIds(last, lastId) === 0) {
    throw new ReplyError(
      'ERR The stream has exhausted the last possible ID, unable to add more items',
    );
  }
  if (text === '*') return now > last.ms ? { ms: BigInt(now), seq: 0n } : following(last);
  const isPartial = /^\d+-\*$/.test(text);
  const id = idFrom(isPartial ? text.slice(0, -2) : text);
  if (isPartial) {
    if (id.ms < last.ms || (id.ms === last.ms && last.seq === maxSeq))
      throw new ReplyError(tooSmall);
    return id.ms === last.ms ? following(last) : id;
  }
  if (id.ms === 0n && id.seq === 0n) {
    throw new ReplyError('ERR The ID specified in XADD must be greater than 0-0');
  }
  if (compareIds(id, last) <= 0) throw new ReplyError(tooSmall);
  return id;
}

function addOptions(words: readonly string[]) {
  let at = 0;
  let limit: Limit | undefined;
  let makesStream = true;
  for (;;) {
    const found = limitFrom(words.slice(at));
    if (found !== undefined) {
      limit = found.limit;
      at += found.count;
    } else if ((words[at] ?? '').toUpperCase() === 'NOMKSTREAM') {
      makesStream = false;
      at += 1;
    } else break;
  }
  const fields = words.slice(at + 1);
  if (fields.length === 0 || fields.length % 2 !== 0) {
    throw new ReplyError("ERR wrong number of arguments for 'xadd' command");
  }
  return { limit, makesStream, id: words[at] ?? '', fields };
}

const add: Run = (call, key, ...words) => {
  const { database, server } = call;
  const { limit, makesStream, id: wanted, fields } = addOptions(words);
  const before = database.read(key, 'stream');
  if (before === undefined && !makesStream) return null;
  const id = nextId(before, wanted, server.now());
  const stream = database.open(key, 'stream');
  stream.add(id, fields);
  const text = formatId(id);
  call.propagateAs = [['XADD', key, text, ...fields]];
  if (limit !== undefined) {
    trim(stream, limit);
    call.propagateAs = [
      ...call.propagateAs,
      ['XTRIM', key, 'MAXLEN', String(stream.entries.length)],
    ];
  }
  database.changed(key);
  return text;
};

const range =
  (isReversed: boolean): Run =>
  ({ database }, key, one, other, ...rest) => {
    const given = read.options(rest, { COUNT: 1 });
    const most = given.COUNT === undefined ? Infinity : read.integer(given.COUNT[0] ?? '');
    const from = bound(isReversed ? other : one, false);
    const to = bound(isReversed ? one : other, true);
    const stream = database.read(key, 'stream');
    if (stream === undefined) return [];
    if (most <= 0) return noArray;
    const entries = stream.range(from, to);
    if (isReversed) entries.reverse();
    return entries.slice(0, most).map(shown);
  };

/** What XREAD and XREADGROUP have in common: `[COUNT n] [BLOCK ms] STREAMS key … id …`. */
export function readOptions(words: readonly string[], name: string) {
  const start = words.findIndex((word) => word.toUpperCase() === 'STREAMS');
  if (start === -1) throw read.syntaxError();
  const given = read.options(words.slice(0, start), { COUNT: 1, BLOCK: 1, NOACK: 0 });
  const rest = words.slice(start + 1);
  if (rest.length === 0) throw read.syntaxError();
  if (rest.length % 2 !== 0) {
    const ids = name === 'XREAD' ? "an ID or '$'" : "an ID or '>'";
    throw new ReplyError(
      `ERR Unbalanced ${name} list of streams: for each stream key ${ids} must be specified.`,
    );
  }
  const keys = rest.slice(0, rest.length / 2);
  const notInteger = 'ERR timeout is not an integer or out of range';
  const blockMs = given.BLOCK && read.integer(given.BLOCK[0] ?? '', notInteger);
  if (blockMs !== undefined && blockMs < 0) throw new ReplyError('ERR timeout is negative');
  const count = given.COUNT === undefined ? 0 : read.integer(given.COUNT[0] ?? '');
  return {
    streams: keys.map((key, index) => ({ key, id: rest[keys.length + index] ?? '' })),
    blockMs,
    most: count <= 0 ? Infinity : count,
    acknowledges: given.NOACK === undefined,
  };
}

/** A reply with one item per stream: an array in RESP2, a map in RESP3. */
export const byStream = ({ client }: Call, found: readonly [string, Reply][]): Reply =>
  client.version === 3 ? map(found.flat()) : found;

const readStreams: Run = (call, ...words) => {
  const { streams, blockMs, most } = readOptions(words, 'XREAD');
  const wanted = streams.map(({ key, id }) => {
    const last = call.database.read(key, 'stream')?.lastId;
    return { key, after: id === '$' ? (last ?? idFrom('0')) : idFrom(id) };
  });
  const attempt: Attempt = (now, ready) => {
    now.propagateAs = [];
    const found = wanted.flatMap(({ key, after }): [string, Reply][] => {
      if (!ready.includes(key)) return [];
      const stream = now.database.read(key, 'stream');
      const start = stream?.position(following(after)) ?? 0;
      const entries = stream?.entries.slice(start, start + most) ?? [];
      return entries.length === 0 ? [] : [[key, entries.map(shown)]];
    });
    return found.length === 0 ? undefined : byStream(now, found);
  };
  const keys = streams.map(({ key }) => key);
  if (blockMs === undefined) return attempt(call, keys) ?? noArray;
  return waitFor(call, { keys, type: 'stream' }, blockMs, attempt, () => noArray);
};

const shorten: Run = (call, key, ...words) => {
  const found = limitFrom(words);
  if (found === undefined || found.count < words.length) throw read.syntaxError();
  const stream = call.database.read(key, 'stream');
  if (stream === undefined) return 0;
  const gone = trim(stream, found.limit);
  if (gone > 0) call.database.changed(key);
  call.propagateAs = [['XTRIM', key, 'MAXLEN', String(stream.entries.length)]];
  return gone;
};

const remove: Run = ({ database }, key, ...ids) => {
  const stream = database.read(key, 'stream');
  if (stream === undefined) return 0;
  const chosen = ids.map((id) => idFrom(id));
  const count = chosen.filter((id) => stream.delete(id)).length;
  if (count > 0) database.changed(key);
  return count;
};

const setLastId: Run = ({ database }, key, id, ...rest) => {
  const given = read.options(rest, { ENTRIESADDED: 1, MAXDELETEDID: 1 });
  const stream = database.read(key, 'stream');
  if (stream === undefined) throw new ReplyError('ERR no such key');
  const last = idFrom(id);
  const top = stream.entries.at(-1)?.id;
  if (top !== undefined && compareIds(last, top) < 0) {
    throw new ReplyError(
      'ERR The ID specified in XSETID is smaller than the target stream top item',
    );
  }
  stream.lastId = last;
  if (given.ENTRIESADDED !== undefined) {
    stream.entriesAdded = read.positive(given.ENTRIESADDED[0] ?? '');
  }
  if (given.MAXDELETEDID !== undefined) stream.maxDeletedId = idFrom(given.MAXDELETEDID[0] ?? '');
  database.changed(key);
  return ok;
};

export const streams: Commands = {
  xadd: writes(-5, add),
  xlen: reads(2, ({ database }, key) => database.read(key, 'stream')?.entries.length ?? 0),
  xrange: reads(-4, range(false)),
  xrevrange: reads(-4, range(true)),
  xread: reads(-4, readStreams, noKeys),
  xtrim: writes(-4, shorten),
  xdel: writes(-3, remove),
  xsetid: writes(-3, setLastId),
};
