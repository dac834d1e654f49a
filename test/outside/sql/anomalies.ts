/** The standard isolation anomalies (Adya's names), each as two scripts and a test of reads. */
import type { Client } from 'pg';

export const SCHEMA =
  'CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0), (2, 0)';

/** With `no transaction`, the scripts run without BEGIN, COMMIT and ROLLBACK. */
export const LEVELS = ['no transaction', 'read committed', 'repeatable read', 'serializable'];

interface Anomaly {
  /** A transaction begins with the first statement. `$1` is the first value that was read. */
  readonly scripts: readonly [readonly string[], readonly string[]];
  /** Is given what each script has read, if neither got an error. */
  readonly occurs: (a: readonly number[], b: readonly number[]) => boolean;
}

const read = (id: number) => `SELECT n FROM t WHERE id = ${id}`;
const write = (id: number, n: number | string) => `UPDATE t SET n = ${n} WHERE id = ${id}`;
const append = (id: number, digit: number) => `${write(id, `n * 10 + ${digit}`)} RETURNING n`;
const insert = (id: number) => `INSERT INTO t VALUES (${id}, 7)`;
const count = 'SELECT count(*)::int AS n FROM t WHERE n = 7';
const committed = (...statements: string[]) => [...statements, 'COMMIT'];

export const anomalies: Readonly<Record<string, Anomaly>> = {
  // Dirty write: two rows get the writes of two transactions in different orders.
  G0: {
    scripts: [committed(append(1, 1), append(2, 1)), committed(append(1, 2), append(2, 2))],
    occurs: ([x, y]) => x !== y,
  },
  // Aborted read.
  G1a: {
    scripts: [[write(1, 1), 'ROLLBACK'], committed(read(1))],
    occurs: (_, [x]) => x === 1,
  },
  // Intermediate read.
  G1b: {
    scripts: [committed(write(1, 1), write(1, 2)), committed(read(1))],
    occurs: (_, [x]) => x === 1,
  },
  // Circular information flow: each reads what the other has written.
  G1c: {
    scripts: [committed(write(1, 1), read(2)), committed(write(2, 1), read(1))],
    occurs: ([y], [x]) => x === 1 && y === 1,
  },
  // Observed transaction vanishes: having seen one write of a transaction, a reader misses another.
  OTV: {
    scripts: [
      [...committed(write(1, 1), write(2, 1)), ...committed(write(1, 2), write(2, 2))],
      committed(read(1), read(2)),
    ],
    occurs: (_, [x = 0, y = 0]) => y < x,
  },
  // Predicate-many-preceders: a phantom.
  PMP: {
    scripts: [committed(insert(3)), committed(count, count)],
    occurs: (_, [first, second]) => first !== second,
  },
  // Lost update.
  P4: {
    scripts: [committed(read(1), write(1, '$1 + 1')), committed(read(1), write(1, '$1 + 1'))],
    occurs: ([a], [b]) => a === b,
  },
  // Read skew: the reader sees only the second half of a transfer.
  'G-single': {
    scripts: [committed(write(1, -1), write(2, 1)), committed(read(1), read(2))],
    occurs: (_, [x, y]) => x === 0 && y === 1,
  },
  // Write skew on rows.
  'G2-item': {
    scripts: [committed(read(2), write(1, 1)), committed(read(1), write(2, 1))],
    occurs: ([y], [x]) => x === 0 && y === 0,
  },
  // Write skew on a predicate.
  G2: {
    scripts: [committed(count, insert(3)), committed(count, insert(4))],
    occurs: ([a], [b]) => a === 0 && b === 0,
  },
};

/** Runs one script, a statement at a time. */
export class Session {
  /** Null after an error. */
  reads: number[] | null = [];
  private readonly client: Client;
  private readonly level: string;
  private isOpen = false;

  constructor(client: Client, level: string) {
    this.client = client;
    this.level = level;
  }

  async run(sql: string): Promise<void> {
    const isEnd = sql === 'COMMIT' || sql === 'ROLLBACK';
    if (this.level === 'no transaction') {
      if (isEnd) return;
    } else if (!this.isOpen) await this.client.query(`BEGIN ISOLATION LEVEL ${this.level}`);
    this.isOpen = !isEnd;
    if (this.reads === null && !isEnd) return;
    try {
      const parameters = sql.includes('$1') ? [this.reads?.[0]] : [];
      const { rows } = await this.client.query<{ n: number }>(sql, parameters);
      this.reads?.push(...rows.map(({ n }) => n));
    } catch (error) {
      if ((error as { code?: string }).code !== '40001') throw error;
      this.reads = null;
    }
  }
}
