/** The lines of SQL statements: in the order in which the server ran them, with its lock waits. */
import type { LogEvent } from '../../../engine/index.ts';
import { list, ms } from '../../../faults/index.ts';
import type { Statement } from '../../cluster/index.ts';
import type { Connection } from '../connection.ts';
import type { Exchange } from '../exchange.ts';
import type { Line, Timeline } from '../timeline.ts';

/** What a real server has logged about a statement. */
interface Run {
  readonly holders: Set<Connection>;
  waitsSince: number | null;
  /** What the server said last about its wait. */
  wait?: LockWait;
  /** When it ended; this line has a text only after a wait. */
  end: Line | null;
}

/** A statement that waits for a lock. Times are in microseconds. */
export interface LockWait {
  readonly statement: Exchange;
  readonly connection: Connection;
  readonly since: number;
  /** Those that held the lock at `namedAt`, or were ahead in its queue. */
  readonly holders: readonly Connection[];
  readonly namedAt: number;
}

export const statementsOf = ({ exchanges }: Connection): Exchange[] =>
  exchanges.filter(({ decoded }) => decoded.statement !== undefined);

/** A read sees the database as of its start. Locks are taken, and commits seen, at the end. */
const actsAtItsEnd = ({ summary, keepsOpen }: Statement): boolean =>
  /^(?:commit|end)\b/i.test(summary) ||
  (keepsOpen && /\b(?:insert|update|delete|share)\b/i.test(summary));

export class SqlLines {
  private readonly timeline: Timeline;
  /** By the server's node and its number for the connection. */
  private readonly connections = new Map<string, Connection>();
  private readonly runs = new Map<Exchange, Run>();

  constructor(timeline: Timeline) {
    this.timeline = timeline;
  }

  /** `find`: the latest connection to this node from a client's host and port. */
  see(node: number, log: LogEvent, find: (client: string) => Connection | undefined): void {
    const { timeline } = this;
    const logged = log.context as unknown as Statement & { readonly by: readonly number[] };
    const key = `${node} ${logged.connection}`;
    const found = log.event === 'sql' && logged.statement === 1 && find(logged.client);
    if (found) this.connections.set(key, found);
    const connection = this.connections.get(key);
    const exchange = connection?.exchanges.findLast(
      ({ decoded }) => decoded.statement?.statement === logged.statement,
    );
    if (connection === undefined || exchange === undefined) return;
    const { line, from, to } = exchange;
    const run = this.runs.get(exchange) ?? { holders: new Set(), waitsSince: null, end: null };
    this.runs.set(exchange, run);
    if (log.event === 'sql') {
      line.statement = `${timeline.event} ${logged.connection} ${logged.statement}`;
    } else if (log.event === 'sql_wait') {
      if (run.waitsSince === null) line.arrived = timeline.instant();
      run.waitsSince ??= timeline.now;
      const holders = logged.by.flatMap((one) => this.connections.get(`${node} ${one}`) ?? []);
      for (const holder of holders) run.holders.add(holder);
      const times = { since: run.waitsSince, namedAt: timeline.now };
      run.wait = { statement: exchange, connection, holders, ...times };
    } else {
      if (run.waitsSince === null && actsAtItsEnd(logged)) line.arrived = timeline.instant();
      run.end = timeline.add('message', [from, to], '');
    }
  }

  /** The waits that have not ended. A script has a result for each command before its wait. */
  lockWaits(): LockWait[] {
    return [...this.runs].flatMap(([{ reply }, { wait }]) => (reply === null && wait) || []);
  }

  /** Rewrites the lines of statements, after `Exchange.write`. */
  write(connections: Iterable<Connection>): void {
    const labels = this.labels([...connections]);
    const all = [...labels.keys()].flatMap(statementsOf);
    const orders = all.map(({ line }) => line.order).sort((a, b) => a - b);
    const nextOrder = new Map(orders.map((order, i) => [order, orders[i + 1] ?? Infinity]));
    for (const connection of labels.keys()) {
      let open: Line[] | null = null;
      for (const exchange of statementsOf(connection)) {
        const { line, decoded } = exchange;
        const end = this.runs.get(exchange)?.end ?? line;
        const keepsOpen = decoded.statement?.keepsOpen === true;
        const isOverlapped = (nextOrder.get(line.order) ?? Infinity) < end.order;
        this.reword(exchange, connection, labels, open === null && !keepsOpen && isOverlapped);
        open ??= [];
        for (const one of new Set([line, end])) {
          if (one.text !== '') open.push(one);
          one.transaction = open;
        }
        if (!keepsOpen) open = null;
      }
    }
  }

  /** `worker-1`, or `worker-1#2` if that node has several connections to the server. */
  labels(connections: readonly Connection[]): Map<Connection, string> {
    const used = connections
      .flatMap((connection) => {
        const [first] = statementsOf(connection);
        return first === undefined
          ? []
          : [{ connection, first, pair: `${first.from} ${first.to}` }];
      })
      .sort((a, b) => a.first.line.order - b.first.line.order);
    const counts = new Map<string, number>();
    const numbers = used.map(({ pair }) => counts.set(pair, (counts.get(pair) ?? 0) + 1).get(pair));
    return new Map(
      used.map(({ connection, first, pair }, i) => {
        const number = counts.get(pair) === 1 ? '' : `#${numbers[i]}`;
        return [connection, `${this.timeline.name(first.from)}${number}`];
      }),
    );
  }

  /** `isOverlapped`: it is a transaction of its own, and another statement began while it ran. */
  private reword(
    exchange: Exchange,
    connection: Connection,
    labels: ReadonlyMap<Connection, string>,
    isOverlapped: boolean,
  ): void {
    const { line, decoded, to } = exchange;
    const { holders, waitsSince = null, end = null } = this.runs.get(exchange) ?? {};
    const [label, server] = [labels.get(connection), this.timeline.name(to)];
    const head = decoded.text();
    line.sender = label;
    let outcome = exchange.outcome(server);
    if (waitsSince === null) {
      const echo = `: ${decoded.text().split(/[ ;]/, 1)[0]?.toUpperCase()}`;
      if (outcome === echo) outcome = '';
      const until = isOverlapped && end !== null ? ` (runs until ${ms(end.at)})` : '';
      line.text = `${head}${outcome}${until}`;
      return;
    }
    const names = [...(holders ?? [])].map((holder) => labels.get(holder) ?? 'another connection');
    line.text = `${head}: waits for a lock${names.length === 0 ? '' : ` held by ${list(names)}`}`;
    line.isTrouble = true;
    if (end === null) {
      if (line.isUnfinished !== true) line.text += `; ${exchange.failureText()}`;
      return;
    }
    if (exchange.isAnswered) outcome = `: ${exchange.reply?.text()}`;
    end.text = `${label} has waited for ${ms(end.at - waitsSince)}${outcome}`;
    end.isTrouble = exchange.hasFailed;
    end.quotes = line.quotes.slice(1);
    end.tag = 'waited';
    // This line happens at the server, and has the reply.
    end.arrived = { at: end.at, order: end.order, event: end.event };
    if (line.answered !== undefined) end.answered = line.answered;
    delete line.answered;
  }
}
