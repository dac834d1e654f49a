/** MongoDB: each command and its reply as JSON, without the fields of sessions and of clocks. */
import { bson, type Document } from '../stand-ins/real/bson.ts';
import type { Access } from './access.ts';
import { cut, joined, LONGEST_BODY, type DecodedMessage } from './message.ts';

const [OP_QUERY, OP_MSG, HEADER, MORE_TO_COME] = [2004, 2013, 16, 2];
const ROUTINE = /^(?:hello|ismaster|ping|sasl|buildInfo|endSessions|killCursors|replSet|_|$)/i;
const READ = /^(?:find|getMore|count|distinct|aggregate|explain|list\w+|\w+Stat(?:u?s))$/;
const HIDDEN = /^(?:\$\w+|lsid|txnNumber|ordered|ok|operationTime|opTime|electionId|pwd)$/;

export function opensMongodb(data: string): boolean {
  const header = Buffer.from(data.slice(0, HEADER), 'latin1');
  const isRequest = header.length === HEADER && header.readInt32LE(8) === 0;
  return isRequest && [OP_QUERY, OP_MSG].includes(header.readInt32LE(12));
}

export class MongodbStream {
  private readonly unread: Record<'up' | 'down', Buffer> = { up: Buffer.of(), down: Buffer.of() };
  /** The ids of the requests that have no reply yet. */
  private readonly pending = new Set<number>();

  read(data: string, up: boolean): readonly DecodedMessage[] {
    const [side, decoded] = [up ? 'up' : 'down', [] as DecodedMessage[]] as const;
    let bytes = Buffer.concat([this.unread[side], Buffer.from(data, 'latin1')]);
    while (bytes.length > HEADER + 4) {
      const length = Math.max(bytes.readInt32LE(), HEADER + 4);
      if (length > bytes.length) break;
      const message = bytes.subarray(0, length);
      // A server may send further replies to `hello`, unasked.
      if (up || this.pending.delete(message.readInt32LE(8)))
        decoded.push(up ? this.request(message) : replyOf(bodyOf(message)));
      bytes = bytes.subarray(length);
    }
    this.unread[side] = bytes;
    return decoded;
  }

  private request(message: Buffer): DecodedMessage {
    const body = bodyOf(message);
    const [name = ''] = Object.keys(body);
    const { [name]: target, ...rest } = body;
    const isOneWay = name !== '' && (message.readInt32LE(HEADER) & MORE_TO_COME) !== 0;
    if (!isOneWay) this.pending.add(message.readInt32LE(4));
    const isRoutine = ROUTINE.test(name) || body['$db'] === 'local';
    const collection = typeof target === 'string' ? target : '';
    const text = () => cut(joined(name, collection, isRoutine ? '' : jsonOf(rest)), LONGEST_BODY);
    const part = isOneWay ? 'notice' : 'ask';
    return {
      name: 'Command',
      words: '',
      text,
      part,
      isRoutine,
      access: () => accessOf(name, body),
    };
  }
}

function accessOf(name: string, body: Document): Access {
  const { filter, query, updates, deletes, documents, pipeline, collection = body[name] } = body;
  const selectors = [filter, query, documents, [updates, deletes].flat().map((one) => one?.q)];
  const values = selectors.flat().flatMap((one) => Object.values(one ?? {}));
  const stores = [pipeline].flat().some((stage) => stage?.$out ?? stage?.$merge);
  return {
    places: typeof collection === 'string' ? [collection] : [],
    keys: values.map((value) => (typeof value === 'string' ? value : JSON.stringify(value))),
    isWrite: stores || name === '' || !(READ.test(name) || ROUTINE.test(name)),
  };
}

function replyOf(body: Document): DecodedMessage {
  const { cursor, value, errmsg, writeErrors, writeConcernError } = body;
  const error: unknown = errmsg ?? (writeErrors?.[0] ?? writeConcernError)?.errmsg;
  const documents: unknown = cursor?.firstBatch ?? cursor?.nextBatch ?? value;
  const isError = typeof error === 'string';
  const shown = () => (documents === undefined ? jsonOf(body) || 'ok' : JSON.stringify(documents));
  const text = () => cut(isError ? error : shown(), LONGEST_BODY);
  return { name: 'Reply', words: '', text, part: 'answer', isError };
}

function jsonOf(body: Document): string {
  const fields = Object.entries(body).filter(([name]) => !HIDDEN.test(name));
  return fields.length === 0 ? '' : JSON.stringify(Object.fromEntries(fields));
}

/** Empty for a first handshake, and for the compressed messages between members. */
function bodyOf(message: Buffer): Document {
  const documentAt = (at: number) =>
    bson().deserialize(message.subarray(at, at + message.readInt32LE(at)));
  if (message.readInt32LE(12) !== OP_MSG) return {};
  let [body, sequences]: [Document, Document] = [{}, {}];
  try {
    // A checksum may follow the sections.
    for (let at = HEADER + 4; at + 5 < message.length;) {
      const end = at + 1 + Math.max(message.readInt32LE(at + 1), 5);
      if (message[at] === 0) body = documentAt(at + 1);
      else {
        const [nameEnd, documents] = [message.indexOf(0, at + 5), [] as Document[]];
        for (let next = nameEnd + 1; next < end; next += message.readInt32LE(next))
          documents.push(documentAt(next));
        sequences = { ...sequences, [message.toString('utf8', at + 5, nameEnd)]: documents };
      }
      at = end;
    }
  } catch {
    // The package refuses what is not BSON, and the sender is the code under test.
    return {};
  }
  return { ...body, ...sequences };
}
