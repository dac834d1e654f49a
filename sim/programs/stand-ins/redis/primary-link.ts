/** The replica's side of replication: loads the primary's data, then applies its writes. */
import { connect, type Socket } from 'node:net';
import type { Client } from './client.ts';
import { replay, replayAll, silentClient } from './replay.ts';
import { ProtocolError, request, Requests } from './requests.ts';
import type { Server } from './server.ts';
import { formatAddress, type Address } from './settings.ts';
import type { Primary } from './replicas.ts';

/** The state of one connection. An unfinished transaction is dropped with the connection. */
interface Session {
  readonly socket: Socket;
  readonly client: Client;
  readonly requests: Requests;
  heardAt: number;
  /** The offset and the size of the data, once the primary has announced them. */
  offset: number;
  size: number | undefined;
}

export class PrimaryLink implements Primary {
  readonly host: string;
  readonly port: number;
  offset: number;
  isConnected = false;
  lostAt: number | undefined;
  private readonly server: Server;
  private readonly timer: ReturnType<typeof setInterval>;
  private session: Session | undefined;

  constructor(server: Server, { host, port }: Address, offset: number) {
    this.server = server;
    this.host = host;
    this.port = port;
    this.offset = offset;
    this.timer = setInterval(() => this.everySecond(), 1000);
    this.open();
  }

  close(): void {
    clearInterval(this.timer);
    this.disconnect();
  }

  resume(): void {
    const { session } = this;
    if (session === undefined) return;
    try {
      while (!this.server.pause.isOn && this.step(session));
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      console.error(`cannot replicate from ${formatAddress(this)}: ${error.message}`);
      this.disconnect();
    }
  }

  /** Sending the acknowledgement also lets a replica detect that its primary has lost power. */
  private everySecond(): void {
    const { session, server } = this;
    if (session === undefined) this.open();
    else if (server.now() - session.heardAt > 1000 * server.settings.repl_timeout) this.lose();
    else if (this.isConnected) this.acknowledge(session);
  }

  private open(): void {
    const { server } = this;
    const socket = connect({ port: this.port, host: this.host, noDelay: true });
    const session: Session = {
      socket,
      client: silentClient(server, formatAddress(this), () => socket.destroy()),
      requests: new Requests(),
      heardAt: server.now(),
      offset: 0,
      size: undefined,
    };
    this.session = session;
    const { password, port } = server.settings;
    const greeting = [
      ...(password === null ? [] : [['AUTH', password]]),
      ['REPLCONF', 'listening-port', String(port)],
      ['PSYNC', '?', '-1'],
    ];
    socket.on('connect', () => socket.write(greeting.map(request).join(''), 'latin1'));
    socket.on('data', (chunk: Buffer) => {
      if (this.session !== session) return;
      session.heardAt = server.now();
      session.requests.add(chunk);
      this.resume();
      server.flush();
    });
    // A close follows every error.
    socket.on('error', () => undefined);
    socket.on('close', () => {
      if (this.session === session) this.lose();
    });
  }

  /** Reconnects at once if the link was up. `everySecond` retries a failed attempt. */
  private lose(): void {
    const wasConnected = this.isConnected;
    this.disconnect();
    if (wasConnected) this.open();
  }

  private disconnect(): void {
    const { session, server } = this;
    if (session === undefined) return;
    if (this.isConnected) this.lostAt = server.now();
    this.isConnected = false;
    this.session = undefined;
    session.socket.destroy();
    server.disconnect(session.client);
  }

  /** Processes the next line, snapshot or command. Returns false if it has not arrived yet. */
  private step(session: Session): boolean {
    const { requests, client, size } = session;
    if (size === undefined) return readGreeting(session);
    if (!this.isConnected) return this.load(session, size);
    const args = requests.next();
    if (args === undefined) return false;
    const isQuestion = args[0] === 'REPLCONF';
    if (!isQuestion) replay(this.server, client, args);
    if (client.queue === undefined) this.offset = session.offset + requests.consumed;
    if (isQuestion) this.acknowledge(session);
    return true;
  }

  private load(session: Session, size: number): boolean {
    const { server } = this;
    const { client, requests } = session;
    const text = requests.raw(size);
    if (text === undefined) return false;
    // One transaction, so that a power cut cannot leave half of it in the append-only file.
    server.inTransaction(0, () => {
      replay(server, client, ['FLUSHALL']);
      replayAll(server, client, Buffer.from(text, 'latin1'));
    });
    if (server.dump.isEnabled) server.dump.save();
    client.database = 0;
    requests.consumed = 0;
    this.offset = session.offset;
    this.isConnected = true;
    this.acknowledge(session);
    return true;
  }

  private acknowledge({ socket }: Session): void {
    // With `appendfsync always`, acknowledged data must be on disk.
    this.server.flush();
    socket.write(request(['REPLCONF', 'ACK', String(this.offset)]), 'latin1');
  }
}

/** Reads one of the lines before the snapshot: `+OK`, `+FULLRESYNC id offset`, `$length`. */
function readGreeting(session: Session): boolean {
  const line = session.requests.line();
  if (line === undefined) return false;
  if (line.startsWith('-')) throw new ProtocolError(line.slice(1));
  if (line.startsWith('+FULLRESYNC')) session.offset = Number(line.split(' ')[2]);
  if (line.startsWith('$')) session.size = Number(line.slice(1));
  return true;
}
