/** The outcomes of the HTTP requests that a program received, updated after each of its ticks. */
import type { ServerResponse } from 'node:http';
import type { Running } from '../inside/running.ts';

export interface Request {
  /** Unique within one process. */
  readonly id: number;
  /** `GET /orders?page=2` */
  readonly text: string;
  /** `dropped`: the program closed the connection or ended. A number is the status that it sent. */
  readonly outcome: number | 'open' | 'dropped';
}

export const NO_REQUESTS: readonly Request[] = Object.freeze([]);

/** The requests that were open before the tick or arrived in it. Forgets those that have ended. */
export function reviewRequests({ own, end }: Running): readonly Request[] {
  if (own.received.length === 0) return NO_REQUESTS;
  const requests: Request[] = [];
  own.received = own.received.filter(({ id, text, response }) => {
    const { socket, complete } = response.req;
    if (isAnswered(response)) {
      requests.push({ id, text, outcome: response.statusCode });
      return false;
    }
    const hasClientLeft = socket.readableEnded || Boolean(socket.errored);
    const isOver = hasClientLeft || socket.destroyed || end !== null;
    // The program is not to blame while it waits for the rest of a request.
    if (complete && !hasClientLeft)
      requests.push({ id, text, outcome: isOver ? 'dropped' : 'open' });
    return !isOver;
  });
  return requests;
}

/** In a response's head: a length, or a type of document that is useless without its end. */
const HAS_END = /^content-(?:length:|type: *(?:application\/json|text\/(?:html|csv))(?![\w-]))/im;

/** A stream, such as one of server-sent events, need not end. Its head is its answer. */
function isAnswered(response: ServerResponse): boolean {
  // `headersSent` is already true when the head has only been stored.
  if (Reflect.get(response, '_headerSent') !== true || wasCut(response)) return false;
  // The program is not to blame while it waits for the client to read.
  if (response.writableEnded || response.writableNeedDrain) return true;
  return response.req.method === 'HEAD' || !HAS_END.test(String(Reflect.get(response, '_header')));
}

/** A response that was written to a closed socket has reached no client. */
const wasCut = ({ req, writableFinished }: ServerResponse): boolean =>
  req.socket.destroyed && !writableFinished;
