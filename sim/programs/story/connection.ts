/** One TCP connection: pairs requests with replies, and notices who closed it and what was lost. */
import type { AnyMessage, StreamPart } from '../../engine/index.ts';
import { ms } from '../../faults/index.ts';
import type { Item } from '../cluster/index.ts';
import { StreamDecoder, type BinaryText, type DecodedMessage } from '../wire/index.ts';
import { Exchange } from './exchange.ts';
import { RedisTransactions } from './redis-transactions.ts';
import type { Instant, Line, Timeline } from './timeline.ts';

/**
 * What one end sends in one tick. A reset that comes from the OS, not the program, has no items.
 */
export type Chunk = AnyMessage & {
  readonly stream: StreamPart;
  readonly items?: readonly Item[];
  /** A fault has cut off its rest. Both pieces have the `stream` object of the whole chunk. */
  readonly isCut?: boolean;
};

interface InFlight {
  readonly chunk: Chunk;
  readonly messages: Exchange[];
  /** The requests to which it carries the replies. */
  readonly answered: Exchange[];
}

interface Side {
  readonly node: number;
  /** What this side has sent and the other has not received. */
  inFlight: InFlight[];
  hasClosed: boolean;
  /** Its process has ended, or it has received a reset. */
  isGone: boolean;
  /** It has received the other side's close. */
  isNotified: boolean;
  /** Describes the binary data that it sends. */
  readonly binaryText: BinaryText;
  /** The exchange in which it last began a message or a reply. */
  last?: Exchange;
  /** When it last sent or received data. */
  activeAt: number;
}

/** A connection that is closed after this much silence was closed for being idle. */
const IDLE_US = 100_000;

const step = (
  name: string,
  text: string,
  part: DecodedMessage['part'],
  isRoutine: boolean,
): DecodedMessage => ({
  name,
  words: '',
  text: () => text,
  part,
  isRoutine,
});

/** Removes what has arrived with a chunk. The rest of a chunk that was cut stays in flight. */
function takeArrived({ inFlight }: Side, chunk: Chunk): InFlight[] {
  const place = inFlight.findIndex((one) => one.chunk.stream === chunk.stream);
  const sent = inFlight[place];
  if (sent === undefined || chunk.isCut !== true) return inFlight.splice(0, place + 1);
  for (const exchange of [...sent.messages, ...sent.answered]) exchange.piecesDue++;
  return [...inFlight.splice(0, place), { ...sent, chunk }];
}

/** When a message of a chunk was written. Unless each has its write, the last one ends them all. */
function instantOf(index: number, messages: number, writes: readonly Instant[]): Instant {
  if (writes.length === messages) return writes[index] as Instant;
  const last = writes.at(-1) as Instant;
  return { ...last, order: last.order + index / messages };
}

export class Connection {
  readonly exchanges: Exchange[] = [];
  private readonly timeline: Timeline;
  private readonly client: Side;
  private readonly server: Side;
  private readonly decoder = new StreamDecoder();
  private readonly transactions = new RedisTransactions();
  /** Requests to which the server has not replied, the oldest first. */
  private readonly unanswered: Exchange[] = [];
  private isAccepted = false;
  private isBroken = false;
  /** Only one end has learned of the break. */
  private isOneSided = false;
  /** When a client with open requests learned of the break. */
  private notice: Line | null = null;
  private closing: Line | null = null;
  /** When it was first closed, broken or lost by either side. */
  endedAt = Infinity;

  constructor(
    timeline: Timeline,
    client: number,
    server: number,
    describe: (from: number, to: number) => BinaryText,
  ) {
    const side = (node: number, peer: number): Side => ({
      node,
      binaryText: describe(node, peer),
      inFlight: [],
      hasClosed: false,
      isGone: false,
      isNotified: false,
      activeAt: timeline.now,
    });
    this.timeline = timeline;
    this.client = side(client, server);
    this.server = side(server, client);
  }

  /** `writes`: the calls that have made it. `isExiting`: the end of the process closes it. */
  send(chunk: Chunk, writes: readonly Instant[], isExiting: boolean): void {
    const { stream, items } = chunk;
    const [sender, receiver] = this.sides(stream.up);
    const sent: InFlight = { chunk, messages: [], answered: [] };
    sender.inFlight.push(sent);
    const hasEnd = items?.includes(null) === true;
    const messages = (items ?? []).flatMap((item) => this.decode(item, stream.up));
    const ofData = hasEnd && writes.length > 1 ? writes.slice(0, -1) : writes;
    for (const [i, decoded] of messages.entries()) {
      const instant = instantOf(i, messages.length, ofData);
      sender.activeAt = this.timeline.now;
      const isRest = decoded.part === 'rest';
      const begun = isRest ? sender.last : decoded.part === 'answer' && this.takeAsked(decoded);
      if (begun) {
        const isReply = !isRest || (sender === this.server && begun.reply !== null);
        if (!isRest) begun.reply = decoded;
        if (isReply) begun.events.replied = this.timeline.event;
        if (isReply) begun.line.replied = instant;
        begun.piecesDue++;
        (isReply ? sent.answered : sent.messages).push(begun);
        sender.last = begun;
      }
      if (begun || isRest) continue;
      const exchange = new Exchange(this.timeline, sender.node, receiver.node, decoded, instant);
      const before = this.exchanges.at(-1);
      if (before?.isOpen === true && exchange.isRequest) before.isOvertaken = true;
      this.exchanges.push(exchange);
      sent.messages.push(exchange);
      sender.last = exchange;
      if (!exchange.isRequest) continue;
      this.unanswered.push(exchange);
      this.transactions.add(exchange);
    }
    const isReset = stream.reset === true;
    if (items !== undefined && !isExiting && (isReset || hasEnd)) {
      this.close(sender, receiver, isReset, writes.at(-1) as Instant);
    }
  }

  /**
   * A chunk arrives, and with it all that was sent before it. `isRejected`: the receiver answers
   * with a reset in the same event.
   */
  arrive(chunk: Chunk, isRejected: boolean): void {
    const [sender, receiver] = this.sides(chunk.stream.up);
    const arrived = takeArrived(sender, chunk);
    // A side that has closed may still be reading; an HTTP client never is.
    const ignoresData = receiver.hasClosed && (isRejected || this.decoder.isHttp);
    const isReceived = !receiver.isGone && !ignoresData;
    for (const { chunk: one, messages, answered } of arrived) {
      for (const message of messages) {
        if (isReceived) message.arrive();
        else if (!message.isRequest) message.fail('lost');
      }
      if (isReceived) for (const request of answered) request.answer();
      if (messages.length + answered.length > 0) receiver.activeAt = this.timeline.now;
      const isReset = one.stream.reset === true;
      if (!isReset && one.items?.includes(null) !== true) continue;
      receiver.isNotified = true;
      receiver.isGone ||= isReset;
      if (receiver !== this.client) continue;
      if (
        isReset &&
        this.isBroken &&
        this.exchanges.some((sent) => sent.isRequest && sent.isOpen)
      ) {
        this.notice = this.timeline.add('connection', [receiver.node, sender.node], '');
      }
      const isRefused = !this.isAccepted && !this.isBroken && this.exchanges.length === 1;
      if (isReset) this.failAll(isRefused ? 'refused' : 'connection reset');
      else this.failAll(`${this.timeline.name(sender.node)} closed the connection`);
    }
  }

  /** The chunk in flight that has these very items. */
  chunkWith(items: readonly Item[], up: boolean): Chunk | undefined {
    return this.sides(up)[0].inFlight.find(({ chunk }) => chunk.items === items)?.chunk;
  }

  /** A fault has destroyed what was in flight. */
  break(isOneSided: boolean): void {
    if (this.isBroken) return;
    this.isBroken = true;
    this.isOneSided = isOneSided;
    this.end();
    for (const side of [this.client, this.server]) {
      for (const message of side.inFlight.splice(0).flatMap(({ messages }) => messages)) {
        if (!message.isRequest) message.fail('lost');
      }
    }
  }

  /** The process on a node has ended; the next one does not know this connection. */
  lose(node: number): void {
    const side = [this.client, this.server].find((one) => one.node === node);
    if (side === undefined || side.isGone || (side === this.server && !this.isAccepted)) return;
    side.isGone = true;
    this.end();
    if (side === this.client) this.failAll(`no reply before ${this.timeline.name(node)} stopped`);
  }

  /**
   * Describes a half-open connection: the server has lost it, and the client was never notified.
   */
  halfOpenText(): string | null {
    const { client, server, timeline } = this;
    if (!server.isGone || client.isGone || client.hasClosed || client.isNotified) return null;
    const [from, to] = [timeline.name(client.node), timeline.name(server.node)];
    const why = `${to} lost it at ${ms(this.endedAt)}, and no close or reset arrived`;
    return `${from} holds a half-open connection: ${why}`;
  }

  private takeAsked({ request }: DecodedMessage): Exchange | undefined {
    const place = request ? this.unanswered.findIndex(({ decoded }) => decoded === request) : 0;
    return place < 0 ? undefined : this.unanswered.splice(place, 1)[0];
  }

  private end(): void {
    this.endedAt = Math.min(this.endedAt, this.timeline.now);
  }

  private sides(up: boolean): [sender: Side, receiver: Side] {
    return up ? [this.client, this.server] : [this.server, this.client];
  }

  private decode(item: Item, up: boolean): readonly DecodedMessage[] {
    if (typeof item === 'string') return this.decoder.read(item, up, this.sides(up)[0].binaryText);
    if (item === null) return [];
    if (item !== true) return [step('Connect', 'connect', 'ask', true)];
    this.isAccepted = true;
    return [step('Accept', 'accepted', 'answer', true)];
  }

  private close(sender: Side, receiver: Side, isReset: boolean, instant: Instant): void {
    const { timeline } = this;
    const isFirst = !sender.hasClosed && !receiver.hasClosed && !this.isBroken;
    const endsHalfOpen = this.isOneSided && !sender.hasClosed;
    sender.hasClosed = true;
    this.end();
    if (sender.isGone) return;
    if (!endsHalfOpen && (!isFirst || receiver.isGone)) return;
    const open = this.exchanges.filter((one) => one.isRequest && (one.isOpen || one.isCut));
    if (sender === this.client && open.length > 0) {
      for (const one of open) one.fail(`the client gave up after ${ms(timeline.now - one.sentAt)}`);
      return;
    }
    const idle = timeline.now - sender.activeAt;
    // A connection pool may open a connection and close it unused.
    if (!this.isAccepted || (sender === this.client && this.exchanges.length === 1)) return;
    const which = endsHalfOpen ? 'the half-open connection' : 'the connection';
    const what = `${isReset ? 'resets' : 'closes'} ${which}`;
    const peer = `${sender === this.client ? 'to' : 'from'} ${timeline.name(receiver.node)}`;
    const when = idle < IDLE_US ? '' : ` after ${ms(idle)} without traffic`;
    const text = `${timeline.name(sender.node)} ${what} ${peer}${when}`;
    this.closing = timeline.add('connection', [sender.node, receiver.node], text, {
      ...instant,
      tag: what,
    });
  }

  private failAll(reason: string): void {
    for (const one of this.exchanges) if (one.isRequest) one.fail(reason);
  }

  /** Writes the lines of its messages. `isReconnect`: it replaces one that has ended. */
  write(isReconnect: boolean, isHang: boolean): void {
    const { exchanges, closing, decoder } = this;
    for (const exchange of exchanges) exchange.write(isHang);
    // A hang often begins in the code that handles this error.
    if (isHang && this.notice !== null) {
      const [client, server] = this.notice.nodes.map((node) => this.timeline.name(node));
      this.notice.text = `${client} learns that its connection to ${server} is reset`;
    }
    // A client that disconnects from Postgres outside a transaction is routine.
    const isDone = exchanges.at(-1)?.decoded.statement?.keepsOpen === false;
    if (isDone && !isHang && closing?.nodes[0] === this.client.node) closing.text = '';
    // HTTP opens and closes connections all the time. That matters if it cuts off a request, a
    // response or a stream of events.
    if (decoder.isShortLived) {
      const isCut = exchanges.some(
        (one) => one.isCut || (!one.isAnswered && (decoder.isHttp || one.isRequest)),
      );
      if (closing !== null && !isCut) closing.text = '';
      return;
    }
    const line = exchanges[0]?.line;
    if (line?.text !== '' || !isReconnect || !this.isAccepted) return;
    const [from, to] = line.nodes.map((node) => this.timeline.name(node));
    Object.assign(line, { kind: 'connection', text: `${from} reconnects to ${to}` });
  }
}
