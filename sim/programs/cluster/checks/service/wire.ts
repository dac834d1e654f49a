/** Reads the HTTP/1 requests of a Linux program, and their outcomes, from its connections. */
import type { Input, Item, Moment, Outputs, Process, Request } from '../../../machine/index.ts';
import { isDocument, STREAM_MS } from '../../../node/index.ts';
import { placeOf } from '../../phases/processes.ts';
import { NO_MESSAGE, readMessages, type Message } from './http-messages.ts';

interface Asked extends Pick<Request, 'id' | 'text'> {
  /** The program is not to blame while it waits for the rest. */
  readonly isComplete: boolean;
}

interface Connection {
  readonly request: Message;
  readonly response: Message;
  /** The requests without a whole response, the oldest first. */
  readonly asked: readonly Asked[];
  /** When the head of the unfinished response was sent. */
  readonly beganAt: number;
}

/** Replaced, never changed: the steps of many runs follow from it. */
interface Traffic {
  readonly connections: ReadonlyMap<string, Connection>;
  readonly count: number;
}

const NEW: Connection = { request: NO_MESSAGE, response: NO_MESSAGE, asked: [], beganAt: 0 };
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
    const request = readMessages(known.request, textOf(part), {
      onHead(head) {
        const [, text] = /^([A-Z]+ \S+) HTTP\/1\.\d\r\n/.exec(head) ?? [];
        if (text === undefined || /\r\nupgrade:/i.test(head)) return 'other';
        asked.push({ id: 0, text, isComplete: false });
        return 'request';
      },
      onEnd: () => asked.push({ ...(asked.pop() as Asked), id: ++this.count, isComplete: true }),
    });
    // A client that has left waits for nothing.
    if (request === null || closes(part)) this.connections.delete(part.key);
    else this.connections.set(part.key, { ...known, request, asked });
  }

  send(part: Part): void {
    const known = this.connections.get(part.key);
    if (known === undefined) return;
    const asked = [...known.asked];
    let { beganAt } = known;
    const answer = (head: string) => {
      const { id, text, isComplete } = asked[0] ?? {};
      // A program may reject a request before its body has arrived.
      if (isComplete !== true) return void this.connections.delete(part.key);
      this.requests.push({ id, text, outcome: Number(head.slice(9, 12)) } as Request);
      asked.shift();
    };
    const response = readMessages(known.response, textOf(part), {
      onHead: (head) => {
        if (!/^HTTP\/1\.\d \d{3}/.test(head)) return 'other';
        beganAt = this.now;
        const isEmpty = /^\S+ (?:1\d\d|[23]04)/.test(head) || asked[0]?.text.startsWith('HEAD ');
        if (!isEmpty && !isDocument(head)) answer(head);
        return isEmpty ? 'empty' : 'response';
      },
      onEnd(head, isEmpty) {
        if (head[9] !== '1' && (isEmpty || isDocument(head))) answer(head);
      },
    });
    if (!this.connections.has(part.key)) return;
    const isUnfinished = response !== null && response.head !== null && isDocument(response.head);
    const isStream = isUnfinished && textOf(part) !== '' && this.now - beganAt >= STREAM_MS;
    const endsByClose = isUnfinished && response.left === Infinity && part.items.includes(null);
    if (isStream || endsByClose) answer(response.head);
    if (response === null || isStream) this.connections.delete(part.key);
    else if (closes(part)) this.drop(part.key, asked);
    else this.connections.set(part.key, { ...known, response, asked, beganAt });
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
    for (const { id, text, isComplete } of asked)
      if (isComplete) this.requests.push({ id, text, outcome });
  }
}
