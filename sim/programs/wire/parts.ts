/** What one chunk of a connection says alone: the name of its event, and whether it writes. */
import { PROBE, type Item, type Segment } from '../machine/part.ts';
import { Http2Stream, PREFACE } from './http2-stream.ts';
import { MongodbStream, opensMongodb } from './mongodb-stream.ts';
import { mysqlQuery } from './mysql-stream.ts';
import { redisName } from './redis.ts';
import type { DecodedMessage } from './message.ts';
import { decodeMessages, unknownMessage } from './read.ts';

export type { Item };

type Chunk = Pick<Segment, 'items' | 'up' | 'reset'> & { readonly got?: number };

/** The name of the event: the command or method, so that it stays the same from run to run. */
export function nameOfPart({ items, up, reset, got }: Chunk): string {
  if (reset === true) return 'Reset';
  const data = items.findLast((item) => typeof item === 'string');
  if (data !== undefined)
    return redisName(data, up) ?? decodeMessages(data, up, 1)?.[0]?.name ?? 'Data';
  const last = items.at(-1);
  if (last === undefined) return got === PROBE ? 'KeepAlive' : 'Window';
  if (last === null) return 'End';
  return last === true ? 'Accept' : 'Connect';
}

/** Describes a chunk, without repeating the name of its event. */
export function describePart(part: Chunk): string {
  const name = nameOfPart(part);
  const decoded = part.items.flatMap((item) => decodeAll(item, part.up));
  const [first] = decoded;
  if (decoded.length === 1 && first?.name === name) return first.words;
  // Omit Connect, Accept and End if the chunk also has data.
  const shown = decoded.filter((one) => one.name === name || !handshakes.includes(one.name));
  const texts = shown.map((one, i) =>
    i === 0 && one.name === name ? one.words : `${one.name} ${one.words}`.trimEnd(),
  );
  return texts.filter((text) => text !== '').join(' | ');
}

const handshakes: readonly string[] = ['Connect', 'Accept', 'End'];

/** All messages in one item. */
function decodeAll(item: Item, up: boolean): readonly DecodedMessage[] {
  if (typeof item === 'string') return decodeMessages(item, up) ?? [unknownMessage(item, up)];
  const routine = { part: 'notice', isRoutine: true, text: () => '' } as const;
  if (item === null) return [{ ...routine, name: 'End', words: '' }];
  if (item === true) return [{ ...routine, name: 'Accept', words: '' }];
  return [{ ...routine, name: 'Connect', words: `:${item.port}` }];
}

/** Whether a client's chunk may change data or take a lock. Bytes that cannot be decoded may. */
export function isWrite({ items = [] }: { type: string; items?: readonly Item[] }): boolean {
  const data = items.filter((item) => typeof item === 'string').join('');
  const writes = requestsIn(data).map(({ access, isRoutine }) => {
    const known = access?.();
    return known === undefined ? isRoutine !== true : known.isWrite || known.lock !== undefined;
  });
  return writes.length === 0 ? data !== '' : writes.includes(true);
}

function requestsIn(data: string): readonly DecodedMessage[] {
  if (opensMongodb(data)) return new MongodbStream().read(data, true);
  // Packet 0 with MySQL's command for a query.
  if (data.startsWith('\0\0\x03', 2) && data[0] !== '\0') return [mysqlQuery(data.slice(5))];
  const frames = () => new Http2Stream().read(PREFACE + data.replace(PREFACE, ''), true);
  return decodeMessages(data, true, data.length) ?? frames();
}
