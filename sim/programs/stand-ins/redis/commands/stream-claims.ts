/** Commands that inspect streams and claim pending entries: XPENDING, XCLAIM, XAUTOCLAIM, XINFO. */
import * as read from '../arguments.ts';
import { reads, writes } from '../command.ts';
import type { Commands, Run } from '../server.ts';
import { notSimulated, unknownSubcommand } from '../missing.ts';
import { fields, noArray, ReplyError, type Reply } from '../reply.ts';
import { bound, idFrom, shown } from '../values/stream-arguments.ts';
import { lagOf } from '../values/stream-counts.ts';
import {
  compareIds,
  formatId,
  positionIn,
  type Group,
  type Id,
  type Pending,
  type Stream,
} from '../values/stream.ts';
import { claimOf, findPending, groupOf, makePending, touchConsumer } from './stream-groups.ts';

const pendingEntries: Run = (call, key, name, ...rest) => {
  const { group } = groupOf(call, key, name);
  if (rest.length === 0) return summary(group);
  const hasIdle = rest[0]?.toUpperCase() === 'IDLE';
  const idle = hasIdle ? read.integer(rest[1] ?? '') : 0;
  const [from, to, count, consumer, ...more] = hasIdle ? rest.slice(2) : rest;
  if (from === undefined || to === undefined || count === undefined || more.length > 0) {
    throw read.syntaxError();
  }
  const [first, last] = [bound(from, false), bound(to, true)];
  const now = call.server.now();
  return group.pending
    .filter(({ id }) => compareIds(id, first) >= 0 && compareIds(id, last) <= 0)
    .filter((one) => consumer === undefined || one.consumer === consumer)
    .filter(({ deliveredAt }) => now - deliveredAt >= idle)
    .slice(0, Math.max(0, read.integer(count)))
    .map((one) => [formatId(one.id), one.consumer, now - one.deliveredAt, one.deliveries]);
};

function summary({ pending }: Group): Reply {
  const [first, last] = [pending[0], pending.at(-1)];
  if (first === undefined || last === undefined) return [0, null, null, noArray];
  const names = [...new Set(pending.map(({ consumer }) => consumer))].sort((one, other) =>
    one < other ? -1 : 1,
  );
  const counts = names.map((name) => [
    name,
    String(pending.filter(({ consumer }) => consumer === name).length),
  ]);
  return [pending.length, formatId(first.id), formatId(last.id), counts];
}

/** The ids come before the options. */
function claimOptions(words: readonly string[]) {
  const count = words.findIndex((word) => !/^\d/.test(word));
  const ids = (count === -1 ? words : words.slice(0, count)).map((id) => idFrom(id));
  const given = read.options(count === -1 ? [] : words.slice(count), {
    IDLE: 1,
    TIME: 1,
    RETRYCOUNT: 1,
    FORCE: 0,
    JUSTID: 0,
    LASTID: 1,
  });
  return { ids, given };
}

const claim: Run = (call, key, name, consumer, idle, ...words) => {
  const { stream, group } = groupOf(call, key, name);
  const leastIdle = read.integer(idle, 'ERR Invalid min-idle-time argument for XCLAIM');
  const { ids, given } = claimOptions(words);
  const now = call.server.now();
  const deliveredAt =
    given.TIME === undefined
      ? now - read.integer(given.IDLE?.[0] ?? '0')
      : read.integer(given.TIME[0] ?? '');
  if (given.LASTID !== undefined) {
    const last = idFrom(given.LASTID[0] ?? '');
    if (compareIds(last, group.lastId) > 0) group.lastId = last;
  }
  const gone: Id[] = [];
  const counted = given.RETRYCOUNT?.[0];
  const taken = ids.flatMap((id): Pending[] => {
    const before = findPending(group, id);
    // A snapshot restores pending entries that have been deleted from the stream.
    if (stream.find(id) === undefined && !call.server.isReplaying) {
      gone.push(id);
      return forget(group, before);
    }
    if (before === undefined && given.FORCE === undefined) return [];
    if (before !== undefined && now - before.deliveredAt < leastIdle) return [];
    const deliveries =
      counted === undefined
        ? (before?.deliveries ?? 1) + Number(given.JUSTID === undefined)
        : read.integer(counted);
    const pending = { id, consumer, deliveredAt, deliveries };
    makePending(group, pending);
    return [pending];
  });
  if (taken.length > 0) touchConsumer(group, consumer, now);
  call.database.changed(key);
  call.propagateAs = [
    ...gone.map((id) => ['XACK', key, name, formatId(id)]),
    ...taken.map((pending) => claimOf(key, name, pending, group.lastId)),
  ];
  if (given.LASTID !== undefined && taken.length === 0) {
    const onlyLast = ['XCLAIM', key, name, consumer, '0', 'LASTID', formatId(group.lastId)];
    call.propagateAs = [...call.propagateAs, onlyLast];
  }
  return taken.map(({ id }) => entryOrId(stream, id, given.JUSTID !== undefined));
};

/** Removes a deleted entry from the pending list. */
function forget(group: Group, pending: Pending | undefined): [] {
  if (pending !== undefined) group.pending.splice(positionIn(group.pending, pending.id), 1);
  return [];
}

function entryOrId(stream: Stream, id: Id, onlyId: boolean): Reply {
  const entry = stream.find(id);
  return onlyId || entry === undefined ? formatId(id) : shown(entry);
}

const claimIdle: Run = (call, key, name, consumer, idle, start, ...rest) => {
  const { stream, group } = groupOf(call, key, name);
  const given = read.options(rest, { COUNT: 1, JUSTID: 0 });
  const most = read.integer(given.COUNT?.[0] ?? '100');
  if (most < 1) throw new ReplyError('ERR COUNT must be > 0');
  const leastIdle = read.integer(idle, 'ERR Invalid min-idle-time argument for XAUTOCLAIM');
  const from = bound(start, false);
  const now = call.server.now();
  const later = group.pending.slice(positionIn(group.pending, from));
  // Redis examines at most ten entries for each requested one.
  const chosen = later
    .slice(0, 10 * most)
    .filter(
      ({ id, deliveredAt }) => stream.find(id) === undefined || now - deliveredAt >= leastIdle,
    )
    .slice(0, most);
  const last = chosen[most - 1];
  const next = later[last === undefined ? 10 * most : later.indexOf(last) + 1];
  const gone = chosen.filter(({ id }) => stream.find(id) === undefined);
  for (const pending of gone) forget(group, pending);
  const taken = chosen.filter((pending) => !gone.includes(pending));
  for (const pending of taken) {
    pending.consumer = consumer;
    pending.deliveredAt = now;
    if (given.JUSTID === undefined) pending.deliveries += 1;
  }
  if (taken.length > 0) touchConsumer(group, consumer, now);
  if (chosen.length > 0) call.database.changed(key);
  const acknowledged = gone.map(({ id }) => ['XACK', key, name, formatId(id)]);
  call.propagateAs = [
    ...acknowledged,
    ...taken.map((pending) => claimOf(key, name, pending, group.lastId)),
  ];
  return [
    formatId(next?.id ?? idFrom('0')),
    taken.map(({ id }) => entryOrId(stream, id, given.JUSTID !== undefined)),
    gone.map(({ id }) => formatId(id)),
  ];
};

const byName = <Value>(all: ReadonlyMap<string, Value>): [string, Value][] =>
  [...all].sort(([one], [other]) => (one < other ? -1 : 1));

const information: Run = (call, subcommand, key = '', name = '') => {
  if (!/^(?:stream|groups|consumers)$/i.test(subcommand)) {
    throw unknownSubcommand('xinfo', subcommand);
  }
  const stream = call.database.read(key, 'stream');
  if (stream === undefined) throw new ReplyError('ERR no such key');
  switch (subcommand.toUpperCase()) {
    case 'STREAM':
      if (name !== '') throw notSimulated('XINFO STREAM FULL');
      return aboutStream(stream);
    case 'GROUPS':
      return byName(stream.groups).map(([group, state]) =>
        fields({
          name: group,
          consumers: state.consumers.size,
          pending: state.pending.length,
          'last-delivered-id': formatId(state.lastId),
          'entries-read': state.entriesRead ?? null,
          lag: lagOf(stream, state),
        }),
      );
    default: {
      const { group } = groupOf(call, key, name);
      const now = call.server.now();
      return byName(group.consumers).map(([, consumer]) => {
        const own = group.pending.filter((pending) => pending.consumer === consumer.name);
        return fields({ name: consumer.name, pending: own.length, idle: now - consumer.seenAt });
      });
    }
  }
};

function aboutStream({ entries, groups, lastId, maxDeletedId, entriesAdded }: Stream): Reply {
  const [first, last] = [entries[0], entries.at(-1)];
  return fields({
    length: entries.length,
    'radix-tree-keys': 1,
    'radix-tree-nodes': 2,
    'last-generated-id': formatId(lastId),
    'max-deleted-entry-id': formatId(maxDeletedId),
    'entries-added': entriesAdded,
    'recorded-first-entry-id': first === undefined ? '0-0' : formatId(first.id),
    groups: groups.size,
    'first-entry': first === undefined ? null : shown(first),
    'last-entry': last === undefined ? null : shown(last),
  });
}

export const streamClaims: Commands = {
  xpending: reads(-3, pendingEntries),
  xclaim: writes(-6, claim),
  xautoclaim: writes(-6, claimIdle),
  xinfo: reads(-2, information, [2, 2, 1]),
};
