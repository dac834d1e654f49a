/** The baseline: each run restarts the service in plain Node, on a new copy of its database. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { Redis } from 'ioredis';
import { Client } from 'pg';
import { SMTPServer } from 'smtp-server';
import { freePort } from '../../outside/free-port.ts';
import { startRealPostgres } from '../../outside/postgres/real-postgres.ts';
import { startRealRedis } from '../../outside/redis/real-redis.ts';
import { treeCpuMs } from '../process.ts';

export type Measured = 'shop' | 'billing';
type Env = Readonly<Record<string, string>>;

const RUNS = 10;
const CLIENTS = 2;
const body = new URLSearchParams({ email: 'a@example.com' });
const services = {
  shop: { main: 'dist/server.js', path: '/products/lamp/orders' },
  billing: { main: 'dist/main.js', path: '/orders' },
} as const;

/** Processor time of all processes. The first run includes the migrations; servers are running. */
export async function measurePlain(
  folder: string,
  service: Measured,
  requests: number,
): Promise<{ firstMs: number; runMs: number }> {
  const [postgres, redis, mailPort] = [
    await startRealPostgres(),
    await startRealRedis(),
    await freePort(),
  ];
  const mail = new SMTPServer({
    authOptional: true,
    hideSTARTTLS: true,
    disableReverseLookup: true,
  });
  mail.on('error', () => {}).listen(mailPort, '127.0.0.1');
  const url = (database: string) => `postgres://postgres@127.0.0.1:${postgres.port}/${database}`;
  const admin = new Client(url('template1'));
  // The first attempts to connect may come before Redis listens.
  const cache = new Redis(redis.port, '127.0.0.1').on('error', () => {});
  const env = {
    PORT: String(await freePort()),
    REDIS_URL: `redis://127.0.0.1:${redis.port}`,
    SMTP_URL: `smtp://127.0.0.1:${mailPort}`,
    DATABASE_URL: url('run'),
  };
  const run = async () => {
    await admin.query('create database run template postgres');
    await runOnce(folder, service, env, requests);
    await admin.query('drop database run with (force)');
    await cache.flushall();
  };
  try {
    await admin.connect();
    const began = treeCpuMs();
    await migrate(folder, service, url('postgres'));
    await run();
    const firstMs = treeCpuMs() - began;
    for (let i = 0; i < RUNS; i++) await run();
    return { firstMs, runMs: (treeCpuMs() - began - firstMs) / RUNS };
  } finally {
    cache.disconnect();
    mail.close();
    await admin.end();
    await Promise.all([postgres.stop(), redis.stop()]);
  }
}

async function migrate(folder: string, service: Measured, url: string): Promise<void> {
  if (service === 'billing') {
    const args = ['node_modules/typeorm/cli.js', '-d', 'dist/data-source.js', 'migration:run'];
    await promisify(execFile)(process.execPath, args, { cwd: folder, env: { DATABASE_URL: url } });
    return;
  }
  const client = new Client(url);
  await client.connect();
  const file = join(folder, 'prisma/migrations/20260101000000_init/migration.sql');
  await client.query(readFileSync(file, 'utf8'));
  await client.end();
}

async function runOnce(
  folder: string,
  service: Measured,
  env: Env,
  requests: number,
): Promise<void> {
  const { main, path } = services[service];
  const child = spawn(process.execPath, [main], { cwd: folder, env, stdio: 'ignore' });
  const exited = once(child, 'exit');
  const origin = `http://127.0.0.1:${env['PORT']}`;
  const client = async () => {
    for (let i = 0; i < requests / CLIENTS; i++) {
      const response = await fetch(origin + path, { method: 'POST', body });
      const text = await response.text();
      if (![201, 409].includes(response.status)) throw new Error(`${service}: ${text}`);
    }
  };
  try {
    while ((await fetch(origin, { method: 'HEAD' }).catch(() => null)) === null) {
      if (child.exitCode !== null) throw new Error(`${service} exited with ${child.exitCode}`);
      await sleep(500);
    }
    await Promise.all(Array.from({ length: CLIENTS }, client));
  } finally {
    child.kill('SIGKILL');
    await exited;
  }
}
