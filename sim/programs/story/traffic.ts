/** All traffic between programs: connections and datagrams. */
import type { AnyMessage, SendRecord, WorldView } from '../../engine/index.ts';
import { programOn, serverOf, type ShownTick } from '../cluster/index.ts';
import { payloadText } from '../wire/index.ts';
import { Connection, type Chunk } from './connection.ts';
import type { Describer } from './describer.ts';
import { Exchange } from './exchange.ts';
import type { Instant, Timeline } from './timeline.ts';

type Message = AnyMessage & {
  readonly datagram?: { readonly port: number; readonly data: string };
};

export class Traffic {
  private readonly timeline: Timeline;
  private readonly connections = new Map<string, Connection>();
  private readonly byClient = new Map<string, Connection>();
  readonly datagrams = new Map<Message, Exchange>();
  private readonly describer: Describer;
  /** By node: it is a real server, whose traffic with other such servers is left out. */
  private readonly hidesPeers: readonly boolean[];

  constructor(timeline: Timeline, describer: Describer, { nodes }: WorldView) {
    this.hidesPeers = nodes
      .map(programOn)
      .map((state) => Boolean(state && serverOf(state.life)?.definition.hidesPeers));
    this.describer = describer;
    this.timeline = timeline;
  }

  /**
   * `writes`: the calls that have made it. `isExiting`: the sender's process ends in this event.
   * `fault`: the kind that sent it.
   */
  send(send: SendRecord, writes: readonly Instant[], isExiting: boolean, fault?: string): void {
    const { from, to, payload } = send;
    if (this.hidesPeers[from] && this.hidesPeers[to]) return;
    const { stream, datagram } = payload as Message;
    const describe = (port: number) => (sender: number, receiver: number) =>
      this.describer.between(this.timeline.name(sender), this.timeline.name(receiver), port);
    if (datagram !== undefined) {
      const text = () => payloadText(datagram.data, describe(datagram.port)(from, to)) || '0 bytes';
      const decoded = { name: 'Datagram', words: '', text, part: 'notice' } as const;
      const exchange = new Exchange(this.timeline, from, to, decoded, writes[0] as Instant);
      this.datagrams.set(payload as Message, exchange);
    }
    if (stream === undefined) return;
    if (stream.up && !this.connections.has(stream.key)) {
      const [opening] = (payload as Chunk).items ?? [];
      const ports = typeof opening === 'object' ? opening : null;
      const opened = new Connection(this.timeline, from, to, describe(Number(ports?.port)));
      this.connections.set(stream.key, opened);
      this.byClient.set(`${to} ${this.timeline.name(from)}:${ports?.from}`, opened);
    }
    const connection = this.connections.get(stream.key);
    const isOneSided = fault === 'one-sided-break';
    if (fault === 'break' || isOneSided) connection?.break(isOneSided);
    connection?.send(payload as Chunk, writes, isExiting);
  }

  /** A message has reached a node. `sends`: what the node sent in response. */
  arrive(message: Message, isRunning: boolean, sends: readonly SendRecord[]): void {
    const { stream } = message;
    const sent = this.datagrams.get(message);
    if (isRunning && sent !== undefined) {
      // The network has duplicated it.
      const isCopy = sent.line.inputs.length > 0;
      if (isCopy) this.timeline.repeat(sent.line, sent.decoded.text());
      else sent.arrive();
    }
    if (stream === undefined) return;
    const isRejected = sends.some(({ payload }) => {
      const sent = (payload as Message).stream;
      return sent?.key === stream.key && sent.reset === true;
    });
    this.connections.get(stream.key)?.arrive(message as Chunk, isRejected);
  }

  /** The chunk that a user's program has read in this tick, if that is still in flight. */
  inputOf({ input, life }: ShownTick): Chunk | undefined {
    if (input.kind !== 'part' || !life.isUserCode) return undefined;
    const { key, items, up } = input.part;
    return this.connections.get(key)?.chunkWith(items, up);
  }

  /** The latest connection to a node from `worker-1:49152`. */
  find(server: number, client: string): Connection | undefined {
    return this.byClient.get(`${server} ${client}`);
  }

  /** The process on this node has ended. */
  lose(node: number): void {
    for (const connection of this.connections.values()) connection.lose(node);
  }

  /** Writes the lines of all messages, and returns the connections by their keys. */
  write(isHang: boolean): ReadonlyMap<string, Connection> {
    /** For each client and server, when a connection between them first ended. */
    const ends = new Map<string, number>();
    for (const connection of this.connections.values()) {
      const [opening] = connection.exchanges;
      const pair = `${opening?.from} ${opening?.to}`;
      const end = ends.get(pair) ?? Infinity;
      connection.write(end <= (opening?.sentAt ?? 0), isHang);
      ends.set(pair, Math.min(end, connection.endedAt));
    }
    for (const datagram of this.datagrams.values()) datagram.write(isHang);
    return this.connections;
  }
}
