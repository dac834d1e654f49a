/** Runs a test with its own server and client, and closes both afterwards. */
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { start } from '../../../../sim/programs/stand-ins/redis/start.ts';
import type { Settings } from '../../../../sim/programs/stand-ins/redis/settings.ts';

export interface Running {
  readonly port: number;
  /** Opens another connection. */
  readonly connect: () => Redis;
  readonly redis: Redis;
}

export async function withRedis(
  body: (running: Running) => Promise<void>,
  settings: Partial<Settings> = {},
): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), 'redis-'));
  const listening = start({ save: '', directory, ...settings, port: 0 });
  await once(listening, 'listening');
  const { port } = listening.address() as AddressInfo;
  const clients: Redis[] = [];
  const connect = () => {
    const client = new Redis({ port, host: '127.0.0.1', password: settings.password ?? '' });
    clients.push(client);
    return client;
  };
  try {
    await body({ port, connect, redis: connect() });
  } finally {
    for (const client of clients) client.disconnect();
    listening.close();
    rmSync(directory, { recursive: true });
  }
}
