/** The baseline: the same requests to the service in plain Node, at its start and when warm. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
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
  const env = {
    PORT: String(await freePort()),
    REDIS_URL: `redis://127.0.0.1:${redis.port}`,
    SMTP_URL: `smtp://127.0.0.1:${mailPort}`,
    DATABASE_URL: url('postgres'),
  };
  try {
    const began = treeCpuMs();
    await migrate(folder, service, url('postgres'));
    return await withService(folder, service, env, async (send) => {
      await send(requests);
      const firstMs = treeCpuMs() - began;
      await send(RUNS * requests);
      const warm = treeCpuMs();
      await send(RUNS * requests);
      return { firstMs, runMs: (treeCpuMs() - warm) / RUNS };
    });
  } finally {
    mail.close();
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

async function withService<Result>(
  folder: string,
  service: Measured,
  env: Env,
  use: (send: (requests: number) => Promise<unknown>) => Promise<Result>,
): Promise<Result> {
  const { main, path } = services[service];
  const child = spawn(process.execPath, [main], { cwd: folder, env, stdio: 'ignore' });
  const exited = once(child, 'exit');
  const origin = `http://127.0.0.1:${env['PORT']}`;
  const client = async (requests: number) => {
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
    return await use((requests) =>
      Promise.all(Array.from({ length: CLIENTS }, () => client(requests))),
    );
  } finally {
    child.kill('SIGKILL');
    await exited;
  }
}
