/** Tells the writes that took effect from reads, and from retries that changed nothing. */
import type { DecodedMessage } from '../wire/index.ts';
import type { Connection } from './connection.ts';
import type { Exchange } from './exchange.ts';
import type { Line } from './timeline.ts';

/** How Redis, Postgres and MongoDB say that a write has matched nothing. */
const NO_CHANGE =
  /^(?:nil|null|\[\]|0|0 rows|ROLLBACK|(?:UPDATE|DELETE|MERGE|INSERT 0) 0)$|^\{"n":0\b/;
/** Scripts and messages of Redis, a transaction of etcd, and any POST but etcd's put. */
const MAY_NOT_WRITE = /^(?:eval|fcall|s?publish\b|\S*txn\b|post (?!\S*\/put\b))/i;
/** How MongoDB says that an update, or a `findAndModify`, has changed nothing. */
const NOTHING_MODIFIED = /^(?!.*"upserted").*(?:"nModified":0|"lastErrorObject":\{"n":0)\b/;
const SINGLE_WRITE = /^(insert|update|delete|merge|replace|truncate)\b(?!.*; *\w)/i;
const CHANGED_ROWS = /\b(INSERT|UPDATE|DELETE|MERGE) (?:0 )?[1-9]/;

/** Sets `hasWritten` and `provenWrites` in the lines of requests. `programs`: that of each node. */
export function markWrites(connections: Iterable<Connection>, programs: readonly string[]): void {
  const requests = [...connections]
    .flatMap(({ exchanges }) => exchanges)
    .filter(({ isRequest, from, to }) => isRequest && programs[from] !== programs[to]);
  // The calls that a service makes for a request say whether that request has changed anything.
  const passedOn = new Set(requests.map(({ line }) => line.request));
  const isCommitted = new Map<readonly Line[], boolean>();
  for (const { line, decoded, reply } of requests) {
    if (line.transaction === undefined) continue;
    const hasEnded = decoded.statement?.keepsOpen !== true && reply !== null;
    isCommitted.set(line.transaction, hasEnded && !reply.isError && reply.text() !== 'ROLLBACK');
  }
  for (const request of requests) {
    const { line } = request;
    const writes = passedOn.has(line) ? [] : commandsOf(request).filter(changesData);
    if (writes.length === 0) continue;
    line.hasWritten = line.transaction === undefined || isCommitted.get(line.transaction) === true;
    line.provenWrites = writes.flatMap((write) => {
      const verb = provenVerb(write);
      return verb === undefined ? [] : { verb, places: write.decoded.access?.().places ?? [] };
    });
  }
}

/** A request, or one command of a Redis transaction, that has succeeded. */
interface Command {
  readonly decoded: DecodedMessage;
  readonly result: string;
}

function commandsOf({ decoded, reply, queued }: Exchange): Command[] {
  if (reply === null || reply.isError === true || decoded.isRoutine === true) return [];
  if (queued === null) return [{ decoded, result: reply.text() }];
  return (reply.items?.() ?? []).flatMap((item, i) => {
    const command = queued[i];
    if (command === undefined || item.startsWith('-')) return [];
    return { decoded: command, result: item.replace(/^[+:]/, '') };
  });
}

function changesData({ decoded, result }: Command): boolean {
  const access = decoded.access?.();
  if (access?.isWrite !== true || access.places.length === 0) return false;
  // MySQL adds the number of rows to its OK, unless that is 0.
  if (decoded.name === 'Query' && result === 'OK') return false;
  return result !== 'QUEUED' && !NO_CHANGE.test(result);
}

/** The verb of a likely write, unless it may have left the data as it was. */
function provenVerb({ decoded, result }: Command): string | undefined {
  const text = decoded.text();
  if (MAY_NOT_WRITE.test(text) || NOTHING_MODIFIED.test(result)) return undefined;
  if (decoded.name !== 'Query') return /^\w+/.exec(text)?.[0];
  return (SINGLE_WRITE.exec(text) ?? CHANGED_ROWS.exec(result))?.[1];
}
