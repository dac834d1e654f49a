/** Tells the writes that took effect from reads, and from retries that changed nothing. */
import type { Connection } from './connection.ts';
import type { Exchange } from './exchange.ts';
import type { Line } from './timeline.ts';

/** How Redis, Postgres and MongoDB say that a write has matched nothing. */
const NO_CHANGE =
  /^(?:nil|null|\[\]|0|0 rows|ROLLBACK|(?:UPDATE|DELETE|MERGE|INSERT 0) 0)$|^\{"n":0\b/;

/** Sets `hasWritten` in the lines of requests. `programs`: that of each node. */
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
    if (passedOn.has(line) || !changesData(request)) continue;
    line.hasWritten = line.transaction === undefined || isCommitted.get(line.transaction) === true;
  }
}

function changesData({ decoded, reply }: Exchange): boolean {
  if (reply === null || reply.isError === true || decoded.isRoutine === true) return false;
  const access = decoded.access?.();
  if (access?.isWrite !== true || access.places.length === 0) return false;
  // MySQL adds the number of rows to its OK, unless that is 0.
  if (decoded.name === 'Query' && reply.text() === 'OK') return false;
  return !NO_CHANGE.test(reply.text());
}
