/** The primary's side of replication: all data once, then every write, some time later. */
import type { Client } from './client.ts';
import { request } from './requests.ts';
import type { Listener } from './listener.ts';
import { snapshot } from './snapshot.ts';
import type { Database } from './database.ts';

/** What replication reads of its server. */
interface Server {
  readonly runId: string;
  readonly clients: ReadonlyMap<number, Client>;
  readonly databases: readonly Database[];
}

/** The connection to the primary that this server follows. */
export interface Primary {
  readonly host: string;
  readonly port: number;
  /** How much of its stream has been carried out. */
  readonly offset: number;
  readonly isConnected: boolean;
  readonly close: () => void;
}

export class Replication implements Listener {
  /** Undefined in a server that takes writes itself. */
  primary: Primary | undefined;
  /** How many bytes of writes there have been for replicas. */
  offset = 0;
  private selected: number | undefined;
  private readonly server: Server;

  constructor(server: Server) {
    this.server = server;
  }

  get replicas(): Client[] {
    return [...this.server.clients.values()].filter(({ replica }) => replica !== undefined);
  }

  record(database: number, commands: readonly (readonly string[])[]): void {
    const { replicas } = this;
    if (replicas.length === 0) return;
    const select = database === this.selected ? [] : [['SELECT', String(database)]];
    this.selected = database;
    this.stream([...select, ...commands].map(request).join(''));
  }

  private stream(text: string): void {
    this.offset += text.length;
    for (const replica of this.replicas) replica.sendText(text);
  }

  beforeAnswers(): void {
    // A replica hears of a write when everybody else has their answer: it waits for nobody.
  }

  stop(): void {
    for (const replica of this.replicas) replica.close();
  }

  /** Sends everything there is to a new replica, and from now on every write. */
  begin(client: Client): void {
    const text = snapshot(this.server).map(request).join('');
    // Another replica may know a selected database, this one does not.
    this.selected = undefined;
    client.sendText(
      `+FULLRESYNC ${this.server.runId} ${this.offset}\r\n$${text.length}\r\n${text}`,
    );
    client.replica = { acknowledged: this.offset, port: client.listeningPort };
  }

  /** Asks replicas how far they are; the question is part of the stream. */
  ask(): void {
    this.stream(request(['REPLCONF', 'GETACK', '*']));
  }

  information(): [string, string | number][] {
    const { primary, replicas, offset } = this;
    const role: [string, string | number][] =
      primary === undefined
        ? [['role', 'master']]
        : [
            ['role', 'slave'],
            ['master_host', primary.host],
            ['master_port', primary.port],
            ['master_link_status', primary.isConnected ? 'up' : 'down'],
            ['slave_repl_offset', primary.offset],
            ['slave_read_only', 1],
          ];
    return [
      ...role,
      ['connected_slaves', replicas.length],
      ...replicas.map(({ address, replica }, index): [string, string] => [
        `slave${index}`,
        `ip=${hostOf(address)},port=${replica?.port ?? 0},state=online,` +
          `offset=${replica?.acknowledged ?? 0},lag=0`,
      ]),
      ['master_replid', this.server.runId],
      ['master_repl_offset', primary?.offset ?? offset],
    ];
  }
}

export const hostOf = (address: string): string => address.slice(0, address.lastIndexOf(':'));
