/** One connection, as the server sees it. */
import { encode, type Reply, type Version } from './reply.ts';
import type { Timeout } from './timing.ts';

export interface Blocked {
  readonly keys: readonly string[];
  /** Retries the command with the keys that have changed. Returns undefined if it still blocks. */
  readonly attempt: (keys: readonly string[]) => Reply | undefined;
  /** The reply on timeout. */
  readonly otherwise: () => Reply;
  timeout: Timeout | undefined;
}

/** The part of a socket that a client needs. */
export interface Wire {
  readonly write: (text: string) => void;
  readonly end: () => void;
}

export class Client {
  readonly id: number;
  readonly address: string;
  readonly createdAt: number;
  version: Version = 2;
  name = '';
  database = 0;
  authenticated: boolean;
  lastCommand = '';

  /** Commands between MULTI and EXEC, and whether one of them could not be queued. */
  queue: string[][] | undefined;
  queueFailed = false;
  /** Watched keys of each database, and whether one of them has changed. */
  readonly watched = new Map<number, Set<string>>();
  watchFailed = false;

  readonly channels = new Set<string>();
  readonly patterns = new Set<string>();
  readonly shardChannels = new Set<string>();

  blocked: Blocked | undefined;
  /** Commands that arrived while the client was blocked or paused. */
  readonly held: string[][] = [];
  /** The CLIENT REPLY mode. `skip` suppresses only the next reply. */
  replies: 'on' | 'off' | 'skip' | 'skipping' = 'on';
  closing = false;

  /** The client type, as CLIENT KILL names it. */
  kind: 'normal' | 'replica' | 'master' = 'normal';
  /** The replication offset after its last command, for WAIT. */
  offset = 0;
  /** When it last sent something or stopped being blocked, for `timeout`. */
  activeAt: number;
  /** The port that a replica has announced with REPLCONF. */
  listeningPort = 0;

  private outgoing = '';
  private readonly wire: Wire;
  private readonly onOutput: (client: Client) => void;

  constructor(
    identity: { id: number; address: string; createdAt: number; authenticated: boolean },
    wire: Wire,
    onOutput: (client: Client) => void,
  ) {
    this.id = identity.id;
    this.address = identity.address;
    this.createdAt = identity.createdAt;
    this.activeAt = identity.createdAt;
    this.authenticated = identity.authenticated;
    this.wire = wire;
    this.onOutput = onOutput;
  }

  get subscriptionCount(): number {
    return this.channels.size + this.patterns.size;
  }

  send(reply: Reply): void {
    this.sendText(encode(reply, this.version));
  }

  /** Output is buffered until the server flushes, so that several replies share one write. */
  sendText(text: string): void {
    if (text === '') return;
    if (this.outgoing === '') this.onOutput(this);
    this.outgoing += text;
  }

  flush(): void {
    const text = this.outgoing;
    this.outgoing = '';
    if (text !== '') this.wire.write(text);
    if (this.closing) this.wire.end();
  }

  /** Closes the connection after all replies have been sent. */
  close(): void {
    this.closing = true;
    this.onOutput(this);
  }
}
