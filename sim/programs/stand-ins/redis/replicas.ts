/** The primary's side of replication: sends a snapshot, and then every write, asynchronously. */
import type { Client } from './client.ts';
import type { Database } from './database.ts';
import type { Listener } from './listener.ts';
import { snapshot } from './persistence/snapshot.ts';
import { request } from './requests.ts';
import { parseAddress, type Address, type Settings } from './settings.ts';

/** The part of the server that replication uses. */
interface Server {
  readonly runId: string;
  readonly settings: Settings;
  readonly databases: readonly Database[];
  readonly now: () => number;
  readonly drop: (client: Client) => void;
}

/** The connection to the primary that this server follows. */
export interface Primary extends Address {
  /** How many bytes of its stream have been applied. */
  readonly offset: number;
  readonly isConnected: boolean;
  /** When the link was lost; undefined if it was never up. */
  readonly lostAt: number | undefined;
  /** Applies what has arrived during a pause. */
  readonly resume: () => void;
  readonly close: () => void;
}

interface Replica {
  /** The offset that it has acknowledged; -1 until it has loaded the data. */
  acknowledged: number;
  heardAt: number;
}

type Field = [name: string, value: string | number];

export class Replication implements Listener {
  /** Undefined if this server is a primary. */
  primary: Primary | undefined;
  /** How many bytes of writes there have been since the first replica connected. */
  offset = 0;
  /** The offset after the last write. WAIT does not wait for the pings that follow it. */
  writeOffset = 0;
  readonly replicas = new Map<Client, Replica>();
  private hasHadReplicas = false;
  private selected: number | undefined;
  private seconds = 0;
  private readonly server: Server;

  constructor(server: Server) {
    this.server = server;
  }

  record(database: number, commands: readonly (readonly string[])[]): void {
    if (!this.hasHadReplicas) return;
    const select = database === this.selected ? [] : [['SELECT', String(database)]];
    this.selected = database;
    this.stream([...select, ...commands].map(request).join(''));
    this.writeOffset = this.offset;
  }

  private stream(text: string): void {
    this.offset += text.length;
    for (const client of this.replicas.keys()) client.sendText(text);
  }

  beforeReplies(): void {
    // Replication is asynchronous: a reply never waits for a replica.
  }

  stop(): void {
    for (const client of this.replicas.keys()) this.server.drop(client);
  }

  /** Sends all data to a new replica, and from now on every write. */
  begin(client: Client): void {
    const { server } = this;
    const text = snapshot(server);
    // The new replica has no database selected, so the next write must start with SELECT.
    this.selected = undefined;
    this.hasHadReplicas = true;
    client.sendText(`+FULLRESYNC ${server.runId} ${this.offset}\r\n$${text.length}\r\n${text}`);
    client.kind = 'replica';
    this.replicas.set(client, { acknowledged: -1, heardAt: server.now() });
  }

  /** Asks the replicas for their offsets. The request is part of the replication stream. */
  ask(): void {
    if (this.replicas.size > 0) this.stream(request(['REPLCONF', 'GETACK', '*']));
  }

  acknowledge(client: Client, offset: number): void {
    const replica = this.replicas.get(client);
    if (replica === undefined) return;
    replica.acknowledged = Math.max(replica.acknowledged, offset);
    replica.heardAt = this.server.now();
  }

  /** How many replicas have acknowledged this offset. */
  countAt(offset: number): number {
    return [...this.replicas.values()].filter(({ acknowledged }) => acknowledged >= offset).length;
  }

  /** Whether `min-replicas-to-write` forbids writes now. */
  get lacksReplicas(): boolean {
    return this.isGuarded && this.goodCount < this.server.settings.min_replicas_to_write;
  }

  private get isGuarded(): boolean {
    const { min_replicas_to_write, min_replicas_max_lag } = this.server.settings;
    return min_replicas_to_write > 0 && min_replicas_max_lag > 0;
  }

  private get goodCount(): number {
    const most = this.server.settings.min_replicas_max_lag;
    const all = [...this.replicas.values()];
    return all.filter((one) => one.acknowledged >= 0 && this.lag(one) <= most).length;
  }

  /** Redis compares whole seconds of its wall clock. */
  private lag({ heardAt }: Replica): number {
    return Math.floor(this.server.now() / 1000) - Math.floor(heardAt / 1000);
  }

  /** Pings the replicas, and disconnects those that have been silent for `repl-timeout`. */
  everySecond(): void {
    const { repl_ping_replica_period, repl_timeout } = this.server.settings;
    for (const [client, replica] of this.replicas) {
      if (this.lag(replica) > repl_timeout) this.server.drop(client);
    }
    this.seconds += 1;
    if (this.replicas.size > 0 && this.seconds % repl_ping_replica_period === 0) {
      this.stream(request(['PING']));
    }
  }

  /** The replicas as INFO and ROLE list them. */
  list(): (Address & { readonly state: string; readonly offset: number; readonly lag: number })[] {
    return [...this.replicas].map(([client, replica]) => ({
      host: parseAddress(client.address).host,
      port: client.listeningPort,
      state: replica.acknowledged < 0 ? 'send_bulk' : 'online',
      offset: Math.max(0, replica.acknowledged),
      lag: this.lag(replica),
    }));
  }

  information(): Field[] {
    const { primary, server } = this;
    const replicas = this.list().map(({ host, port, state, offset, lag }, index): Field => [
      `slave${index}`,
      `ip=${host},port=${port},state=${state},offset=${offset},lag=${lag}`,
    ]);
    const good: Field[] = this.isGuarded ? [['min_slaves_good_slaves', this.goodCount]] : [];
    return [
      ['role', primary === undefined ? 'master' : 'slave'],
      ...(primary === undefined ? [] : this.aboutLink(primary)),
      ['connected_slaves', replicas.length],
      ...good,
      ...replicas,
      ['master_replid', server.runId],
      ['master_repl_offset', primary?.offset ?? this.offset],
    ];
  }

  private aboutLink({ host, port, isConnected, offset, lostAt }: Primary): Field[] {
    const downFor = lostAt === undefined ? -1 : Math.floor((this.server.now() - lostAt) / 1000);
    const down: Field[] = isConnected ? [] : [['master_link_down_since_seconds', downFor]];
    return [
      ['master_host', host],
      ['master_port', port],
      ['master_link_status', isConnected ? 'up' : 'down'],
      ['slave_repl_offset', offset],
      ...down,
      ['slave_priority', this.server.settings.replica_priority],
      ['slave_read_only', 1],
    ];
  }
}
