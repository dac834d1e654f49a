/** One connection, as the server sees it. */
import { encode, type Reply, type Version } from './reply.ts';

export interface Blocked {
  readonly keys: readonly string[];
  /** Tries again with the keys that have changed; undefined means that there is still nothing. */
  readonly attempt: (keys: readonly string[]) => Reply | undefined;
  /** What the client hears when its time is over. */
  readonly otherwise: () => Reply;
  timer: ReturnType<typeof setTimeout> | undefined;
}

/** What a client needs of its connection. */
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
  /** Commands that came while the client was blocked or paused. */
  readonly held: string[][] = [];
  /** CLIENT REPLY: whether answers are wanted, or only the next one is not. */
  replies: 'on' | 'off' | 'skip' | 'skipping' = 'on';
  closing = false;

  /** What is at the other end, in the words of CLIENT KILL. */
  kind: 'normal' | 'replica' | 'master' = 'normal';
  /** The replication offset after its last command, for WAIT. */
  offset = 0;
  /** When it last sent something or stopped being blocked, for `timeout`. */
  activeAt: number;
  /** Where a replica says that it listens itself. */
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

  /** Bytes wait until the turn is over, so that many answers travel together. */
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

  /** Ends the connection when all answers have left. */
  close(): void {
    this.closing = true;
    this.onOutput(this);
  }
}
