/**
 * The search finds each anomaly at exactly the isolation levels at which Postgres allows it. What
 * Postgres allows is asked of an ordinary server, in every order of the two scripts.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { Client } from 'pg';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { simulate } from '../../../sim/index.ts';
import { isInstalled, startRealPostgres } from '../postgres/real-postgres.ts';
import { amount } from '../../helpers/amount.ts';
import { anomalies, LEVELS, SCHEMA, Session } from './anomalies.ts';
import { hasServer } from './server.ts';
import { useMemoryForFiles } from '../in-memory.ts';

useMemoryForFiles();

/** The strictest level at which each occurs. */
const STRICTEST: Readonly<Record<string, string>> = {
  G0: 'no transaction',
  G1a: 'no transaction',
  G1b: 'no transaction',
  G1c: 'no transaction',
  OTV: 'no transaction',
  PMP: 'read committed',
  P4: 'read committed',
  'G-single': 'read committed',
  'G2-item': 'repeatable read',
  G2: 'repeatable read',
};
/** A search ends at its finding, so more runs cost nothing where there is one. */
const RUNS_TO_FIND = 500;
/** A level that forbids an anomaly gets these, or as many as found it at the level before. */
const LEAST_RUNS = amount(10, 50);

/** Every merge of `a` steps of side 0 with `b` steps of side 1. */
function orders(a: number, b: number): (0 | 1)[][] {
  if (a + b === 0) return [[]];
  return [
    ...(a === 0 ? [] : orders(a - 1, b).map((rest): (0 | 1)[] => [0, ...rest])),
    ...(b === 0 ? [] : orders(a, b - 1).map((rest): (0 | 1)[] => [1, ...rest])),
  ];
}

describe.skipIf(!hasServer || !isInstalled)('isolation anomalies', () => {
  let server: Awaited<ReturnType<typeof startRealPostgres>>;
  let clients: readonly [Client, Client, Client];
  beforeAll(async () => {
    server = await startRealPostgres();
    const options = '-c synchronous_commit=off';
    const make = () =>
      new Client({ port: server.port, host: '127.0.0.1', user: 'postgres', options });
    clients = [make(), make(), make()];
    for (const client of clients) await client.connect();
    await clients[2].query(SCHEMA);
  });
  afterAll(async () => {
    for (const client of clients) await client.end();
    await server.stop();
  });

  /** Whether the ordinary server shows the anomaly in some order. */
  async function isAllowed(name: string, level: string): Promise<boolean> {
    const { scripts, occurs } = anomalies[name] as (typeof anomalies)[string];
    const blocked = `SELECT FROM pg_stat_activity WHERE pg_blocking_pids(pid) <> '{}'`;
    for (const order of orders(scripts[0].length, scripts[1].length)) {
      await clients[2].query('DELETE FROM t; INSERT INTO t VALUES (1, 0), (2, 0)');
      const side = (i: 0 | 1) => ({
        session: new Session(clients[i], level),
        left: [...scripts[i]],
        last: Promise.resolve(),
        pending: 0,
      });
      const sides = [side(0), side(1)] as const;
      for (const one of order.map((i) => sides[i])) {
        const sql = one.left.shift() ?? '';
        one.pending++;
        one.last = one.last.then(() => one.session.run(sql)).finally(() => one.pending--);
        // The next step comes when each side is idle or waits for a lock.
        const busy = () => sides.filter(({ pending }) => pending > 0);
        while (busy().length > 0) {
          await Promise.race([...busy().map(({ last }) => last), sleep(5)]);
          if (busy().length === 1 && (await clients[2].query(blocked)).rowCount === 1) break;
        }
      }
      await Promise.all(sides.map(({ last }) => last));
      const [a, b] = sides.map(({ session }) => session.reads);
      if (a && b && occurs(a, b)) return true;
    }
    return false;
  }

  /** The number of the first run that has the anomaly. */
  async function foundIn(name: string, level: string, wanted: number): Promise<number | null> {
    const program = (side: string) => ({ run: './anomaly-program.ts', args: [name, side, level] });
    const db = { run: 'postgres', options: { engine: 'server', schema: SCHEMA } };
    const found = new AbortController();
    try {
      const { runs } = await simulate({
        programs: { db, a: program('0'), b: program('1') },
        faults: [],
        always: {
          'no anomaly': ({ a, b }) => {
            const [one, other] = [a[0]?.['reads'], b[0]?.['reads']] as (number[] | null)[];
            if (!one || !other || anomalies[name]?.occurs(one, other) !== true) return true;
            // Shrinking would take most of the time.
            found.abort();
            return false;
          },
        },
        sometimes: {
          'the scripts overlap': ({ a, b }) => !!a[0]?.['isBusy'] && !!b[0]?.['isBusy'],
        },
        seed: 1,
        runs: wanted,
        time: '30m',
        signal: found.signal,
      });
      expect(runs).toBe(wanted);
      return null;
    } catch (error) {
      const [, run] = /✗ always\/no-anomaly[^]*Found in run (\d+)/.exec(String(error)) ?? [];
      if (run === undefined) throw error;
      return Number(run);
    }
  }

  test.each(Object.entries(STRICTEST))('%s occurs up to %s', async (name, strictest) => {
    const allowed: string[] = [];
    const found: string[] = [];
    const last = LEVELS.indexOf(strictest);
    // The short version tries the level at which it occurs last, and the next.
    const first = amount(last, 0);
    let runs = LEAST_RUNS;
    for (const level of LEVELS.slice(first, amount(last + 2, LEVELS.length))) {
      if (await isAllowed(name, level)) allowed.push(level);
      const run = await foundIn(name, level, allowed.includes(level) ? RUNS_TO_FIND : runs);
      if (run !== null) found.push(level);
      runs = Math.max(runs, run ?? 0);
    }
    expect(allowed).toEqual(LEVELS.slice(first, last + 1));
    expect(found).toEqual(allowed);
  });
});
