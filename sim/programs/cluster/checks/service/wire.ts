/** Reads the HTTP/1 requests of a Linux program, and their outcomes, from its connections. */
import type { Input, Item, Moment, Outputs, Process, Request } from '../../../machine/index.ts';
import { isDocument, STREAM_MS } from '../../../node/index.ts';
import { placeOf } from '../../phases/processes.ts';
import { headerOf, NEW_HTTP, parseHttp, type Head, type HttpState } from '../../../wire/index.ts';

type Asked = Pick<Request, 'id' | 'text'>;

interface Connection {
  readonly http: HttpState;
  /** The whole requests without a whole response, the oldest first. */
  readonly asked: readonly Asked[];
  /** When the head of the unfinished response was sent. */
  readonly beganAt: number;
}

/** Replaced, never changed: the steps of many runs follow from it. */
interface Traffic {
  readonly connections: ReadonlyMap<string, Connection>;
  readonly count: number;
}

const NEW: Connection = { http: NEW_HTTP, asked: [], beganAt: 0 };
/** By the outputs of a step, which are the same object in all runs that reach this step. */
const traffic = new WeakMap<Outputs, Traffic>();
/** Likewise: the server whose data was the input of the step. */
export const replierOf = new WeakMap<Outputs, string>();

/** Gives a process an input. Notes what the service checks need to know. */
export function takeInput(life: Process, input: Input, moment: Moment): Outputs {
  const before = placeOf(life).spec.watchesHttp === true ? life.lastTick : null;
  const outputs = life.take(input, moment);
  const isReply = input.kind === 'part' && !input.part.up && input.part.items.some(isData);
  if (isReply && (before !== null || outputs.requests.length > 0))
    replierOf.set(outputs, input.from);
  if (before !== null && !traffic.has(outputs))
    outputs.requests = requestsIn(before, input, outputs, moment.steady);
  return outputs;
}

/** The requests that were open after the step `before`, or that this step has received. */
export function requestsIn(
  before: Outputs,
  input: Input,
  outputs: Outputs,
  now: number,
): Request[] {
  const review = new Review(traffic.get(before), now);
  if (input.kind === 'part' && input.part.up) review.receive(input.part);
  for (const act of outputs.acts) {
    if (act.kind === 'part' && !act.message.stream.up)
      review.send({ ...act.message.stream, items: act.message.items });
  }
  const requests = review.finish(outputs.end !== null);
  traffic.set(outputs, { connections: review.connections, count: review.count });
  return requests;
}

interface Part {
  readonly key: string;
  readonly reset?: boolean;
  readonly items: readonly Item[];
}

const isData = (item: Item) => typeof item === 'string';
const textOf = ({ items }: Part) => items.filter(isData).join('');
const closes = ({ reset, items }: Part) => reset === true || items.includes(null);

class Review {
  readonly connections: Map<string, Connection>;
  count: number;
  private readonly requests: Request[] = [];
  private readonly now: number;

  constructor(before: Traffic | undefined, now: number) {
    this.connections = new Map(before?.connections);
    this.count = before?.count ?? 0;
    this.now = now;
  }

  receive(part: Part): void {
    const isNew = part.items.some((item) => typeof item === 'object' && item !== null);
    const known = isNew ? NEW : this.connections.get(part.key);
    if (known === undefined) return;
    const asked = [...known.asked];
    const [pieces, http] = parseHttp(known.http, textOf(part), true);
    for (const piece of pieces) {
      const isUpgrade = piece.kind === 'head' && headerOf(piece.head, 'upgrade') !== undefined;
      if (isUpgrade || piece.kind === 'other') return void this.connections.delete(part.key);
      // The program is not to blame while it waits for the rest.
      if (piece.kind === 'end')
        asked.push({ id: ++this.count, text: `${piece.head.name} ${piece.head.target}` });
    }
    // A client that has left waits for nothing.
    if (closes(part)) this.connections.delete(part.key);
    else this.connections.set(part.key, { ...known, http, asked });
  }

  send(part: Part): void {
    const known = this.connections.get(part.key);
    if (known === undefined) return;
    const asked = [...known.asked];
    let { beganAt } = known;
    const answer = ({ name }: Head) => {
      const request = asked.shift();
      // A program may reject a request before its body has arrived.
      if (request === undefined) this.connections.delete(part.key);
      else this.requests.push({ ...request, outcome: Number(name) });
    };
    const [pieces, http] = parseHttp(known.http, textOf(part), false);
    for (const piece of pieces) {
      if (piece.kind === 'other') this.connections.delete(part.key);
      if (piece.kind === 'head') beganAt = this.now;
      if ('head' in piece && isDocument(piece.head.text) === (piece.kind === 'end'))
        answer(piece.head);
    }
    if (!this.connections.has(part.key)) return;
    const { head, left } = http.down;
    const isUnfinished = head !== null && isDocument(head.text);
    const isStream = isUnfinished && textOf(part) !== '' && this.now - beganAt >= STREAM_MS;
    const endsByClose = isUnfinished && left === Infinity && part.items.includes(null);
    if (isStream || endsByClose) answer(head);
    if (isStream) this.connections.delete(part.key);
    else if (closes(part)) this.drop(part.key, asked);
    else this.connections.set(part.key, { http, asked, beganAt });
  }

  finish(hasEnded: boolean): Request[] {
    for (const [key, { asked }] of this.connections) {
      if (hasEnded) this.drop(key, asked);
      else this.list(asked, 'open');
    }
    return this.requests;
  }

  private drop(key: string, asked: readonly Asked[]): void {
    this.list(asked, 'dropped');
    this.connections.delete(key);
  }

  private list(asked: readonly Asked[], outcome: 'open' | 'dropped'): void {
    for (const { id, text } of asked) this.requests.push({ id, text, outcome });
  }
}
