/** One Sentinel's view of a server or another Sentinel, built from pings and INFO replies. */
import { isError, type Reply } from '../redis/reply.ts';
import type { Address } from '../redis/settings.ts';
import { Connection } from './connection.ts';
import type { SentinelSettings } from './options.ts';

export const HELLO_CHANNEL = '__sentinel__:hello';

const PING_MS = 1000;
/**
 * Redis polls every 10 s while the primary is up. A short run would end before it found replicas.
 */
const INFO_MS = 1000;
const HELLO_MS = 2000;
/** A connection that is silent for this long, or for `down_after_ms`, is replaced. */
const STALE_MS = 2000;

/** The part of the Sentinel that an instance uses. */
export interface Watcher {
  readonly settings: SentinelSettings;
  readonly now: number;
  /** The message by which Sentinels find each other and spread the current primary. */
  readonly hello: (ownHost: string) => string;
  readonly onHello: (message: string) => void;
  readonly onInfo: (instance: Instance) => void;
}

/** Another Sentinel's last answer about the primary. */
interface Opinion {
  readonly at: number;
  readonly isDown: boolean;
}

export class Instance implements Address {
  readonly host: string;
  readonly port: number;
  readonly isSentinel: boolean;
  id = '';
  /** Whether it is subjectively down (SDOWN), and when it last became so. */
  isDown = false;
  downAt = -Infinity;
  repliedAt: number;
  /** The fields of its last INFO. */
  info: ReadonlyMap<string, string> = new Map();
  infoAt = -Infinity;
  /** When the role or the primary that INFO reports last changed. */
  roleAt: number;
  opinion: Opinion | undefined;
  vote: { readonly id: string; readonly epoch: number } | undefined;
  readonly sentAt = { ping: -Infinity, info: -Infinity, hello: -Infinity, question: -Infinity };
  private readonly watcher: Watcher;
  private connection: Connection | undefined;
  private connectedAt = -Infinity;
  /** When the oldest ping without a valid reply was sent. */
  private silentAt: number | undefined;

  constructor(watcher: Watcher, { host, port }: Address, isSentinel: boolean) {
    this.watcher = watcher;
    this.host = host;
    this.port = port;
    this.isSentinel = isSentinel;
    this.repliedAt = this.roleAt = this.silentAt = watcher.now;
  }

  get isConnected(): boolean {
    return this.connection?.isOpen === true;
  }

  get role(): string | undefined {
    return this.info.get('role');
  }

  get silentMs(): number {
    const { now } = this.watcher;
    return now - (this.silentAt ?? (this.isConnected ? now : this.repliedAt));
  }

  isAt({ host, port }: Address): boolean {
    return this.host === host && this.port === port;
  }

  ask(command: readonly string[], onReply?: (reply: Reply) => void): void {
    this.connection?.ask(command, onReply);
  }

  /** Closing the clients' connections makes them ask a Sentinel for the primary again. */
  reconfigure(primary: Address | null): void {
    this.ask(['MULTI']);
    this.ask(['REPLICAOF', ...(primary ? [primary.host, String(primary.port)] : ['NO', 'ONE'])]);
    this.ask(['CONFIG', 'REWRITE']);
    this.ask(['CLIENT', 'KILL', 'TYPE', 'normal']);
    this.ask(['CLIENT', 'KILL', 'TYPE', 'pubsub']);
    this.ask(['EXEC']);
    this.roleAt = this.watcher.now;
    this.askInfo();
  }

  /** Connects if necessary, and sends what is due. */
  tick(): void {
    const { now, settings } = this.watcher;
    const age = now - this.connectedAt;
    if (Math.min(age, this.silentMs) > Math.max(STALE_MS, settings.down_after_ms)) this.close();
    if (this.connection?.isClosed !== false && age >= PING_MS) this.connect();
    if (!this.isConnected) return;
    const { sentAt } = this;
    if (now - sentAt.ping >= Math.min(PING_MS, settings.down_after_ms)) this.ping();
    if (!this.isSentinel && now - sentAt.info >= INFO_MS) this.askInfo();
    if (now - sentAt.hello >= HELLO_MS) {
      sentAt.hello = now;
      this.ask(['PUBLISH', HELLO_CHANNEL, this.watcher.hello(this.connection?.ownHost ?? '')]);
    }
  }

  close(): void {
    this.connection?.close();
  }

  private connect(): void {
    const { watcher } = this;
    const onOpen = () => {
      const { password } = watcher.settings;
      if (!this.isSentinel) {
        // RESP3 lets one connection both subscribe and send commands.
        this.ask(['HELLO', '3', ...(password === null ? [] : ['AUTH', 'default', password])]);
        this.connection?.subscribe(HELLO_CHANNEL);
      }
      this.sentAt.ping = this.sentAt.info = this.sentAt.hello = -Infinity;
      this.tick();
    };
    this.connectedAt = watcher.now;
    this.connection = new Connection(this, onOpen, (push) => {
      const [kind, , message] = push as readonly Reply[];
      if (kind === 'message' && typeof message === 'string') watcher.onHello(message);
    });
  }

  private ping(): void {
    const { watcher } = this;
    this.sentAt.ping = watcher.now;
    this.silentAt ??= watcher.now;
    this.ask(['PING'], (reply) => {
      if (isError(reply)) return;
      this.silentAt = undefined;
      this.repliedAt = watcher.now;
    });
  }

  askInfo(): void {
    const { watcher } = this;
    this.sentAt.info = watcher.now;
    this.ask(['INFO', 'server', 'replication'], (reply) => {
      if (typeof reply !== 'string') return;
      const lines = [...reply.matchAll(/^(\w+):(.*)$/gm)];
      const info = new Map(lines.map(([, name = '', value = '']) => [name, value]));
      const isNew = (name: string) => info.get(name) !== this.info.get(name);
      if (['role', 'master_host', 'master_port'].some(isNew)) this.roleAt = watcher.now;
      this.info = info;
      this.infoAt = watcher.now;
      this.id = info.get('run_id') ?? '';
      watcher.onInfo(this);
    });
  }
}
