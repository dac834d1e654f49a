/** What `postgres()` costs, in processor time of Node and of all processes of the server. */
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Client } from 'pg';
import { findInstallation } from '../../../sim/programs/stand-ins/postgres/host/installation.ts';
import { PostgresServer } from '../../../sim/programs/stand-ins/postgres/host/postgres.ts';
import { encode } from '../../../sim/programs/stand-ins/postgres/messages.ts';
import { startupMessage } from '../../../sim/programs/stand-ins/postgres/greeting.ts';
import { catalogue } from '../../../sim/load/registry/catalogue.ts';
import { openScenario } from '../../../sim/load/run/open.ts';
import { runScenario } from '../../../sim/trace/run-scenario.ts';
import { startRealPostgres } from '../../outside/postgres/real-postgres.ts';
import { treeCpuMs } from '../process.ts';
import { figure, type Row } from '../table.ts';

const [STARTS, RESETS, RUNS] = [3, 50, 60];
const schema = 'CREATE TABLE t (n int); INSERT INTO t VALUES (0)';

/** 20 transactions of four statements, on connections in turn so that PGlite can take them. */
const program = `
  const pg = require(${JSON.stringify(createRequire(import.meta.url).resolve('pg'))});
  const { HOST = 'db', PORT = 5432, RUNS = 1 } = process.env;
  (async () => {
    const began = performance.now();
    for (let connection = 0; connection < 2 * RUNS; connection++) {
      const client = new pg.Client({ host: HOST, port: PORT, user: 'postgres' });
      await client.connect();
      for (let i = 0; i < 10; i++) {
        await client.query('BEGIN');
        const { rows } = await client.query('SELECT n FROM t FOR UPDATE');
        await client.query('UPDATE t SET n = $1', [rows[0].n + 1]);
        await client.query('COMMIT');
      }
      await client.end();
    }
    console.log(performance.now() - began);
  })();`;

async function costOf(times: number, work: (index: number) => unknown): Promise<number> {
  const before = treeCpuMs();
  for (let index = 0; index < times; index++) await work(index);
  return (treeCpuMs() - before) / times;
}

async function simulated(folder: string, engine: string) {
  const programs = {
    db: { run: 'postgres', options: { engine, schema } },
    app: { run: './app.cjs' },
  };
  const text = JSON.stringify({ name: engine, programs, duration: '5s' });
  const opened = await openScenario(text, join(folder, 'bench.yaml'), catalogue);
  if (!opened.ok) throw new Error(opened.problems.map(({ message }) => message).join('\n'));
  const play = (index: number) => runScenario(opened.open.prepare(String(index + 2)), {});
  // Warm up the JIT compiler.
  await costOf(RUNS / 3, (index) => play(RUNS + index));
  return 60_000 / (await costOf(RUNS, play));
}

async function ordinary(folder: string): Promise<string> {
  const { port, stop } = await startRealPostgres();
  const client = new Client({ host: '127.0.0.1', port, user: 'postgres' });
  await client.connect();
  await client.query(schema);
  await client.end();
  const env = { HOST: '127.0.0.1', PORT: String(port), RUNS: String(RUNS) };
  let wallMs = 0;
  const ms = await costOf(1, async () => {
    const ran = await promisify(execFile)(process.execPath, [join(folder, 'app.cjs')], { env });
    wallMs = Number(ran.stdout);
  });
  await stop();
  const perMinute = (total: number) => figure((60_000 * RUNS) / total);
  return `an ordinary server ${perMinute(ms)} (${perMinute(wallMs)} by the wall clock)`;
}

async function startAndReset(): Promise<[number, number]> {
  const installation = findInstallation(process.env['SCHISM_POSTGRES']);
  if (typeof installation === 'string') throw new Error(installation);
  const start = () =>
    new PostgresServer({ installation, schema, extensions: [], databases: [], settings: {} });
  const server = start();
  const others: PostgresServer[] = [];
  const startMs = await costOf(STARTS, () => others.push(start()));
  const request = [startupMessage([['user', 'postgres']]), encode('Q', 'UPDATE t SET n = 1')];
  const bytes = Buffer.concat(request).toString('latin1');
  const resetMs = await costOf(RESETS, () => {
    server.take(['open', 1, Date.UTC(2026, 0, 2) * 1000, 1, 1, bytes]);
    server.reset();
  });
  for (const one of [server, ...others]) one.close();
  return [startMs, resetMs];
}

export async function postgresBench(): Promise<{ goals: Row[] }> {
  const folder = mkdtempSync(join(tmpdir(), 'bench-postgres-'));
  try {
    writeFileSync(join(folder, 'app.cjs'), program);
    const [startMs, resetMs] = await startAndReset();
    const runs = await simulated(folder, 'server');
    const embedded = await simulated(folder, 'pglite');
    const baseline = `PGlite ${figure(embedded)}; ${await ordinary(folder)}`;
    const goals: Row[] = [
      {
        what: 'ms to start the server and apply a schema, from the cached template',
        measured: startMs,
        goal: { atMost: 500 },
        baseline: '',
        limit: 'two copies of the 1,000 files of an empty cluster, and two boots',
      },
      {
        what: 'ms for one connection, one commit and a reset',
        measured: resetMs,
        goal: { atMost: 20 },
        baseline: '',
        limit: 'page faults of the new processes, and the copy of shared memory',
      },
      {
        what: 'runs of 20 transactions in a processor minute',
        measured: runs,
        goal: { atLeast: 1000 },
        baseline,
        limit: 'Node, with pg and the simulated network, takes two thirds; the server one third',
      },
    ];
    return { goals };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
