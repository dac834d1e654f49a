/** Consumer groups. Each entry goes to one consumer, and is pending until that consumer's XACK. */
import * as read from '../arguments.ts';
import { noKeys, writes } from '../command.ts';
import type { Call, Commands, Run } from '../server.ts';
import { waitFor, type Attempt } from '../execution.ts';
import { unknownSubcommand } from '../missing.ts';
import { noArray, ok, ReplyError, type Reply } from '../reply.ts';
import { idFrom, shown } from '../values/stream-arguments.ts';
import { advance } from '../values/stream-counts.ts';
import { byStream, readOptions } from './streams.ts';
import {
  compareIds,
  following,
  formatId,
  positionIn,
  type Group,
  type Id,
  type Pending,
  type Stream,
} from '../values/stream.ts';

export function groupOf(call: Call, key: string, name: string, suffix = '') {
  const stream = call.database.read(key, 'stream');
  const group = stream?.groups.get(name);
  if (stream === undefined || group === undefined) {
    throw new ReplyError(`NOGROUP No such key '${key}' or consumer group '${name}'${suffix}`);
  }
  return { stream, group };
}

/** Creates the consumer or updates its last-seen time. Returns whether it is new. */
export function touchConsumer(group: Group, name: string, now: number): boolean {
  const known = group.consumers.get(name);
  if (known === undefined) group.consumers.set(name, { name, seenAt: now });
  else known.seenAt = now;
  return known === undefined;
}

export const findPending = (group: Group, id: Id): Pending | undefined => {
  const found = group.pending[positionIn(group.pending, id)];
  return found !== undefined && compareIds(found.id, id) === 0 ? found : undefined;
};

export function makePending(group: Group, pending: Pending): void {
  const place = positionIn(group.pending, pending.id);
  const isThere = findPending(group, pending.id) !== undefined;
  group.pending.splice(place, isThere ? 1 : 0, pending);
}

/** The XCLAIM that reproduces a delivery on a replica, with the same time and delivery count. */
export const claimOf = (key: string, group: string, one: Pending, last: Id): string[] =>
  ['XCLAIM', key, group, one.consumer, '0', formatId(one.id)].concat(
    ['TIME', String(one.deliveredAt), 'RETRYCOUNT', String(one.deliveries)],
    ['FORCE', 'JUSTID', 'LASTID', formatId(last)],
  );

interface Reader {
  readonly group: string;
  readonly consumer: string;
  readonly most: number;
  readonly acknowledges: boolean;
}

/**
 * Reading creates the consumer. A replica normally creates it from the propagated XCLAIM. NOACK
 * sends none, so CREATECONSUMER is propagated instead.
 */
function ensureConsumer(call: Call, key: string, group: Group, reader: Reader): void {
  if (!touchConsumer(group, reader.consumer, call.server.now()) || reader.acknowledges) return;
  const create = ['XGROUP', 'CREATECONSUMER', key, reader.group, reader.consumer];
  call.propagateAs = [...(call.propagateAs ?? []), create];
  call.server.changes += 1;
}

/** Delivers entries that no consumer of the group has received yet. */
function deliver(call: Call, key: string, reader: Reader): Reply[] {
  const { stream, group } = groupOf(call, key, reader.group, ' in XREADGROUP with GROUP option');
  const now = call.server.now();
  const start = stream.position(following(group.lastId));
  const entries = stream.entries.slice(start, start + reader.most);
  if (entries.length > 0) ensureConsumer(call, key, group, reader);
  const propagated = [...(call.propagateAs ?? [])];
  for (const { id } of entries) {
    advance(stream, group, id);
    if (!reader.acknowledges) continue;
    const pending = { id, consumer: reader.consumer, deliveredAt: now, deliveries: 1 };
    makePending(group, pending);
    propagated.push(claimOf(key, reader.group, pending, id));
  }
  if (entries.length > 0) {
    const count = group.entriesRead === undefined ? [] : ['ENTRIESREAD', `${group.entriesRead}`];
    propagated.push(['XGROUP', 'SETID', key, reader.group, formatId(group.lastId), ...count]);
    call.database.changed(key);
  }
  call.propagateAs = propagated;
  return entries.map(shown);
}

/** Redelivers the consumer's pending entries. Deleted entries have no fields. */
function history(call: Call, key: string, after: Id, reader: Reader): Reply[] {
  const { stream, group } = groupOf(call, key, reader.group, ' in XREADGROUP with GROUP option');
  const now = call.server.now();
  ensureConsumer(call, key, group, reader);
  const own = group.pending
    .slice(positionIn(group.pending, following(after)))
    .filter(({ consumer }) => consumer === reader.consumer)
    .slice(0, reader.most);
  const present = own.filter(({ id }) => stream.find(id) !== undefined);
  const propagated = present.map((pending) => {
    pending.deliveredAt = now;
    pending.deliveries += 1;
    return claimOf(key, reader.group, pending, group.lastId);
  });
  if (propagated.length > 0) call.server.changes += 1;
  call.propagateAs = [...(call.propagateAs ?? []), ...propagated];
  return own.map(({ id }) => {
    const entry = stream.find(id);
    return entry === undefined ? [formatId(id), noArray] : shown(entry);
  });
}

const readGroup: Run = (call, word, group, consumer, ...words) => {
  if (word.toUpperCase() !== 'GROUP') throw read.syntaxError();
  const { streams, blockMs, most, acknowledges } = readOptions(words, 'XREADGROUP');
  const reader: Reader = { group, consumer, most, acknowledges };
  for (const { key, id } of streams) {
    groupOf(call, key, group, ' in XREADGROUP with GROUP option');
    if (id !== '>') idFrom(id);
  }
  const attempt: Attempt = (current, ready) => {
    current.propagateAs = [];
    const found = streams.flatMap(({ key, id }): [string, Reply][] => {
      if (!ready.includes(key)) return [];
      if (current.database.find(key)?.type !== 'stream') {
        throw new ReplyError('UNBLOCKED the stream key no longer exists');
      }
      if (current.database.read(key, 'stream')?.groups.has(group) !== true) {
        throw new ReplyError(
          'NOGROUP the consumer group this client was blocked on no longer exists',
        );
      }
      if (id !== '>') return [[key, history(current, key, idFrom(id), reader)]];
      const entries = deliver(current, key, reader);
      return entries.length === 0 ? [] : [[key, entries]];
    });
    return found.length === 0 ? undefined : byStream(current, found);
  };
  const keys = streams.map(({ key }) => key);
  if (blockMs === undefined) return attempt(call, keys) ?? noArray;
  return waitFor(call, { keys }, blockMs, attempt, () => noArray);
};

const noKey =
  'ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you may want to use ' +
  'the MKSTREAM option to create an empty stream automatically.';

const create: Run = ({ database }, key = '', name = '', id = '', ...rest) => {
  const given = read.options(rest, { MKSTREAM: 0, ENTRIESREAD: 1 });
  if (database.read(key, 'stream') === undefined && given.MKSTREAM === undefined) {
    throw new ReplyError(noKey);
  }
  const stream = database.open(key, 'stream');
  if (stream.groups.has(name)) {
    throw new ReplyError('BUSYGROUP Consumer Group name already exists');
  }
  const { lastId, entriesRead } = readPosition(stream, id, given.ENTRIESREAD?.[0]);
  stream.groups.set(name, { lastId, entriesRead, pending: [], consumers: new Map() });
  database.changed(key);
  return ok;
};

/** Parses a group's last delivered id, and its ENTRIESREAD count if the client gave one. */
function readPosition(stream: Stream, id: string, count: string | undefined) {
  const lastId = id === '$' ? stream.lastId : idFrom(id);
  return { lastId, entriesRead: count === undefined ? undefined : read.positive(count) };
}

/** Like `groupOf`, with the error messages of XGROUP. */
function groupToChange({ database }: Call, key: string, name: string) {
  const stream = database.read(key, 'stream');
  if (stream === undefined) throw new ReplyError(noKey);
  const group = stream.groups.get(name);
  if (group === undefined) {
    throw new ReplyError(`NOGROUP No such consumer group '${name}' for key name '${key}'`);
  }
  return { stream, group };
}

const groupCommands: Readonly<Record<string, Run>> = {
  create,
  setid(call, key = '', name = '', id = '', ...rest) {
    const given = read.options(rest, { ENTRIESREAD: 1 });
    const { stream, group } = groupToChange(call, key, name);
    Object.assign(group, readPosition(stream, id, given.ENTRIESREAD?.[0]));
    call.database.changed(key);
    return ok;
  },
  destroy({ database }, key = '', name = '') {
    const stream = database.read(key, 'stream');
    if (stream === undefined) throw new ReplyError(noKey);
    const isGone = stream.groups.delete(name);
    if (isGone) database.changed(key);
    return Number(isGone);
  },
  createconsumer(call, key = '', name = '', consumer = '') {
    const { group } = groupToChange(call, key, name);
    const isNew = touchConsumer(group, consumer, call.server.now());
    if (isNew) call.database.changed(key);
    return Number(isNew);
  },
  delconsumer(call, key = '', name = '', consumer = '') {
    const { group } = groupToChange(call, key, name);
    const kept = group.pending.filter((pending) => pending.consumer !== consumer);
    const count = group.pending.length - kept.length;
    group.pending = kept;
    if (group.consumers.delete(consumer)) call.database.changed(key);
    return count;
  },
};

const xgroup: Run = (call, subcommand, ...words) => {
  const name = subcommand.toLowerCase();
  const run = Object.hasOwn(groupCommands, name) ? groupCommands[name] : undefined;
  const least = name === 'create' || name === 'setid' || name.endsWith('consumer') ? 3 : 2;
  if (run === undefined) {
    throw unknownSubcommand('xgroup', subcommand);
  }
  if (words.length < least) {
    throw new ReplyError(`ERR wrong number of arguments for 'xgroup|${name}' command`);
  }
  return run(call, ...words);
};

const acknowledge: Run = ({ database }, key, name, ...ids) => {
  const group = database.read(key, 'stream')?.groups.get(name);
  if (group === undefined) return 0;
  const chosen = ids.map((id) => idFrom(id));
  const before = group.pending.length;
  group.pending = group.pending.filter(
    ({ id }) => !chosen.some((one) => compareIds(one, id) === 0),
  );
  if (group.pending.length < before) database.changed(key);
  return before - group.pending.length;
};

export const streamGroups: Commands = {
  xreadgroup: writes(-7, readGroup, noKeys),
  xgroup: writes(-2, xgroup, [2, 2, 1]),
  xack: writes(-4, acknowledge),
};
