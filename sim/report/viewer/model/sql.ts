/** The statements that real Postgres servers have logged in a trace, by connection. */
import type { TraceEvent } from '../../../trace/index.ts';

/** One connection. */
export interface Lane {
  readonly server: number;
  /** The client's host. */
  readonly host: string;
  /** Counts the connections of that host to that server, from 1. */
  readonly number: number;
}

/** A row for a statement's arrival. Its end gets a separate row if other rows came in between. */
export interface SqlRow {
  readonly index: number;
  readonly at: number;
  readonly lane: Lane;
  /** The event, connection and number of the statement; a story has the same. */
  readonly id: string;
  /** Null in a row that shows a statement's end. */
  readonly summary: string | null;
  /** The connections whose locks the statement waits for, or null if it does not wait. */
  holders: readonly Lane[] | null;
  outcome: string | null;
  isError: boolean;
  /** The lanes that are in a transaction or statement at this row. */
  readonly busy: readonly Lane[];
}

/** The context of the log events `sql`, `sql_wait`, `sql_result` and `sql_closed`. */
interface Logged {
  readonly connection?: number;
  readonly statement?: number;
  readonly client?: string;
  readonly summary?: string;
  readonly keepsOpen?: boolean;
  readonly by?: readonly number[];
  readonly outcome?: string;
  readonly error?: object;
}

export class SqlLog {
  readonly rows: SqlRow[] = [];
  readonly lanes: Lane[] = [];
  /** By server and connection number, which a restarted server uses again. */
  private readonly connections = new Map<string, Lane>();
  private readonly latest = new Map<string, SqlRow>();
  private readonly busy = new Set<Lane>();

  add({ index, at, logs = [] }: TraceEvent): void {
    for (const { node, event } of logs) {
      if (!event.event.startsWith('sql')) continue;
      const logged = (event.context ?? {}) as Logged;
      const connection = `${node} ${logged.connection}`;
      const key = `${connection} ${logged.statement}`;
      const start = this.latest.get(key);
      const fresh = { index, at, holders: null, outcome: null, isError: false };
      if (event.event === 'sql') {
        const lane = this.ensureLane(node, connection, logged);
        const id = `${index} ${logged.connection} ${logged.statement}`;
        const busy = [...this.busy.add(lane)];
        this.push(key, { ...fresh, lane, id, summary: String(logged.summary), busy });
      } else if (event.event === 'sql_closed') {
        const lane = this.connections.get(connection);
        if (lane !== undefined) this.busy.delete(lane);
      } else if (start === undefined) continue;
      else if (event.event === 'sql_wait') {
        const by: readonly unknown[] = Array.isArray(logged.by) ? logged.by : [];
        const holders = by.flatMap((one) => this.connections.get(`${node} ${String(one)}`) ?? []);
        start.holders = [...new Set([...(start.holders ?? []), ...holders])];
      } else {
        const isNext = start === this.rows.at(-1) && start.holders === null;
        const row = isNext
          ? start
          : this.push(key, { ...start, ...fresh, summary: null, busy: [...this.busy] });
        row.outcome = `${row.outcome === null ? '' : `${row.outcome}, `}${logged.outcome}`;
        row.isError = logged.error !== undefined;
        if (logged.keepsOpen !== true) this.busy.delete(row.lane);
      }
    }
  }

  /** A server is down, and its transactions have ended. */
  stop(server: number): void {
    for (const lane of this.busy) if (lane.server === server) this.busy.delete(lane);
  }

  /** `worker-1`, or `worker-1#2` if that host has several connections to the server. */
  name(lane: Lane): string {
    return this.siblings(lane).length > 1 ? `${lane.host}#${lane.number}` : lane.host;
  }

  private siblings({ host, server }: Omit<Lane, 'number'>): Lane[] {
    return this.lanes.filter((one) => one.host === host && one.server === server);
  }

  private push(key: string, row: SqlRow): SqlRow {
    this.rows.push(row);
    this.latest.set(key, row);
    return row;
  }

  private ensureLane(server: number, connection: string, { statement, client }: Logged): Lane {
    const known = this.connections.get(connection);
    if (known !== undefined && statement !== 1) return known;
    const host = String(client).replace(/:\d+$/, '');
    const lane = { server, host, number: this.siblings({ server, host }).length + 1 };
    this.lanes.push(lane);
    this.connections.set(connection, lane);
    return lane;
  }
}
