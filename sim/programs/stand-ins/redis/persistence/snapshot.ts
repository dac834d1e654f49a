/** Serializes all data as the commands that recreate it, for a new replica or the dump file. */
import type { Database, Entry } from '../database.ts';
import { formatNumber } from '../reply.ts';
import { request } from '../requests.ts';
import { formatId, type Stream } from '../values/stream.ts';

type Commands = string[][];

export function snapshot(server: { readonly databases: readonly Database[] }): string {
  return server.databases
    .filter(({ size }) => size > 0)
    .flatMap((database) => [['SELECT', String(database.index)], ...commandsFor(database)])
    .map(request)
    .join('');
}

const commandsFor = (database: Database): Commands =>
  database.keys().flatMap((key) => {
    const entry = database.find(key);
    if (entry === undefined) return [];
    const commands = commandsOf(key, entry);
    if (entry.expiresAt !== undefined) commands.push(['PEXPIREAT', key, String(entry.expiresAt)]);
    return commands;
  });

/** A command's arguments become those of a JavaScript call, and their number is limited. */
const BATCH = 1000;

const inBatches = (name: string, key: string, words: readonly string[]): Commands =>
  Array.from({ length: Math.ceil(words.length / BATCH) }, (_none, index) =>
    [name, key].concat(words.slice(index * BATCH, (index + 1) * BATCH)),
  );

function commandsOf(key: string, entry: Entry): Commands {
  switch (entry.type) {
    case 'string':
      return [['SET', key, entry.value]];
    case 'list':
      return inBatches('RPUSH', key, entry.value);
    case 'hash':
      return inBatches('HSET', key, [...entry.value].flat());
    case 'set':
      return inBatches('SADD', key, [...entry.value]);
    case 'zset': {
      const members = entry.value.ordered;
      return inBatches(
        'ZADD',
        key,
        members.flatMap(({ member, score }) => [formatNumber(score), member]),
      );
    }
    case 'stream':
      return commandsOfStream(key, entry.value);
  }
}

function commandsOfStream(key: string, stream: Stream): Commands {
  const { entries, groups } = stream;
  const commands = entries.map(({ id, fields }) => ['XADD', key, formatId(id), ...fields]);
  // To create an empty stream, add an entry and trim it at once.
  if (entries.length === 0) commands.push(['XADD', key, 'MAXLEN', '0', '0-1', 'x', 'y']);
  const last = formatId(stream.lastId);
  const added = ['ENTRIESADDED', String(stream.entriesAdded)];
  commands.push(['XSETID', key, last, ...added, 'MAXDELETEDID', formatId(stream.maxDeletedId)]);
  for (const [name, group] of groups) {
    const read = group.entriesRead === undefined ? [] : ['ENTRIESREAD', String(group.entriesRead)];
    commands.push(['XGROUP', 'CREATE', key, name, formatId(group.lastId), ...read]);
    for (const consumer of group.consumers.keys()) {
      commands.push(['XGROUP', 'CREATECONSUMER', key, name, consumer]);
    }
    for (const { id, consumer, deliveredAt, deliveries } of group.pending) {
      const claim = ['XCLAIM', key, name, consumer, '0', formatId(id)];
      const state = ['TIME', String(deliveredAt), 'RETRYCOUNT', String(deliveries)];
      commands.push([...claim, ...state, 'JUSTID', 'FORCE']);
    }
  }
  return commands;
}
