/**
 * Conversations between programs: requests and answers of a connection belong together, and what
 * two nodes say to each other at a stretch is one line. Greetings and receipts are left out.
 */
import type { AnyMessage } from '../engine/index.ts';
import { ms } from '../faults/index.ts';
import type { Item } from '../programs/index.ts';
import { sayingsOf, shortText, type Saying } from '../programs/words/index.ts';
import type { Tally } from './tally.ts';
import type { Exchange } from './exchanges.ts';

/** A message of programs, as their protocol sends it. */
export type Said = AnyMessage & {
  readonly items?: readonly Item[];
  readonly datagram?: { readonly port: number; readonly data: string };
};

/** What one node says to another at a stretch. */
export interface Talk {
  readonly from: number;
  readonly to: number;
  readonly exchanges: Exchange[];
  /** How many of them are not kept, for there are too many. */
  left: number;
  /** When somebody last said something. */
  lastAt: number;
}

interface Connection {
  readonly client: number;
  readonly server: number;
  /** Asked and not yet answered, the oldest first. */
  readonly open: Exchange[];
  /** Whether its protocol is known: what is not understood continues what was. */
  isKnown: boolean;
}

/** After so long a silence two nodes begin a new conversation. */
const SILENCE_US = 100_000;
/** So many exchanges of one conversation are kept: the first ones and the last ones. */
const KEPT = 12;
/** An answer stands beside its question: when it came so much later, that is said. */
const LATE_US = 250_000;

export class Talks {
  private readonly connections = new Map<string, Connection>();
  /** What is on its way in each direction of each connection. */
  private readonly underWay = new Map<string, Said[]>();
  private readonly current = new Map<string, Talk>();
  private readonly tally: Tally;
  private readonly begun: (talk: Talk) => void;

  /** `begun` hears of each new conversation that is worth a line. */
  constructor(tally: Tally, begun: (talk: Talk) => void) {
    this.tally = tally;
    this.begun = begun;
  }

  /** Something else is told of a node: what it says from now on comes after that. */
  interrupt(node: number): void {
    for (const [key, { from, to }] of this.current) {
      if (from === node || to === node) this.current.delete(key);
    }
  }

  sent(at: number, from: number, to: number, message: Said): void {
    const { stream, items = [], datagram } = message;
    if (datagram !== undefined) {
      const told = `:${datagram.port} ${shortText(datagram.data, 60)}`;
      this.add(at, from, to, { at, ask: told, answer: null, isNotice: true, isRoutine: false });
      return;
    }
    if (stream === undefined) return;
    const way = wayOf(stream);
    this.underWay.set(way, [...(this.underWay.get(way) ?? []), message]);
    if (!this.connections.has(stream.key)) {
      if (!stream.up) return;
      this.connections.set(stream.key, { client: from, server: to, open: [], isKnown: false });
    }
    const connection = this.connections.get(stream.key) as Connection;
    for (const saying of items.flatMap((item) => sayingsOf(item, stream.up))) {
      this.say(at, from, to, connection, saying);
    }
  }

  /** A part has arrived, and with it all that was sent before it in its direction. */
  arrived(at: number, message: Said): void {
    const { stream } = message;
    if (stream === undefined) return;
    const way = wayOf(stream);
    const parts = this.underWay.get(way) ?? [];
    const place = parts.indexOf(message);
    if (place === parts.length - 1) this.underWay.delete(way);
    else this.underWay.set(way, parts.slice(place + 1));
    for (const part of parts.slice(0, place + 1)) this.take(at, part);
  }

  /** A request, or what needs no answer: it counts from when it is said. */
  private say(at: number, from: number, to: number, connection: Connection, saying: Saying): void {
    const { name, told, part, isRoutine = false } = saying;
    if (name !== 'Data' && !handshakes.includes(name)) connection.isKnown = true;
    if (name === 'Connect') {
      const asked = { at, ask: 'connect', answer: null, isNotice: false, isRoutine: true };
      connection.open.push(this.add(at, from, to, asked));
    } else if (part === 'ask') {
      // The rest of a long request is no request of its own.
      if (name === 'Data' && connection.isKnown) return;
      // In a protocol that is not known, only an answer shows that one was expected.
      const asked = { at, ask: told, answer: null, isNotice: name === 'Data', isRoutine };
      connection.open.push(this.add(at, from, to, asked));
      if (!isRoutine) this.tally.asked(from, to);
    } else if (part === 'notice' && !isRoutine) {
      this.add(at, from, to, { at, ask: told, answer: null, isNotice: true, isRoutine: false });
    }
  }

  /** An answer counts from when it arrives. */
  private take(at: number, { stream, items = [] }: Said): void {
    if (stream === undefined) return;
    const connection = this.connections.get(stream.key);
    if (connection === undefined) return;
    if (stream.reset === true) {
      this.connections.delete(stream.key);
      for (const asked of connection.open) {
        const answer = asked.ask === 'connect' ? 'refused' : 'connection reset';
        this.answer(at, connection, asked, answer, true);
      }
      return;
    }
    if (stream.up) return;
    for (const saying of items.flatMap((item) => sayingsOf(item, false))) {
      const { name, told, part, isError = false } = saying;
      if (part !== 'answer' && name !== 'Accept') continue;
      const asked = connection.open.shift();
      if (asked !== undefined) this.answer(at, connection, asked, told, isError);
      else if (name !== 'Data' || !connection.isKnown) this.unasked(at, connection, told);
    }
  }

  private answer(
    at: number,
    { client }: Connection,
    asked: Exchange,
    told: string,
    isError: boolean,
  ): void {
    asked.answer = at - asked.at < LATE_US ? told : `${told} after ${ms(at - asked.at)}`;
    asked.isNotice = false;
    // Who is greeted with an error is not served.
    if (isError && asked.isRoutine && !/^client\b/i.test(asked.ask)) asked.isRoutine = false;
    if (isError && !asked.isRoutine) this.tally.failed(client);
  }

  /** A server speaks first, or once more. */
  private unasked(at: number, { client, server }: Connection, told: string): void {
    this.add(at, server, client, { at, ask: told, answer: null, isNotice: true, isRoutine: false });
  }

  private add(at: number, from: number, to: number, exchange: Exchange): Exchange {
    const key = `${from} ${to}`;
    let talk = this.current.get(key);
    if (talk === undefined || at - talk.lastAt > SILENCE_US) {
      talk = { from, to, exchanges: [], left: 0, lastAt: at };
      this.current.set(key, talk);
      this.begun(talk);
    }
    talk.lastAt = at;
    talk.exchanges.push(exchange);
    if (talk.exchanges.length > KEPT) {
      const [removed] = talk.exchanges.splice(KEPT / 2, 1);
      if (removed?.isRoutine === false) talk.left++;
    }
    return exchange;
  }
}

const handshakes: readonly string[] = ['Connect', 'Accept', 'End'];

const wayOf = ({ key, up }: NonNullable<Said['stream']>) => `${key} ${up ? 'up' : 'down'}`;
