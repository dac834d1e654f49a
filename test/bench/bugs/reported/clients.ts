/** Clients with the timeouts and error handlers that a careful service has. */
import { Redis } from 'ioredis';
import { Client, Pool } from 'pg';

export const ignore = () => {};

const settings = { host: 'db', connectionTimeoutMillis: 2000, query_timeout: 2000 };

export const openPool = () =>
  new Pool(settings).on('error', ignore).on('connect', (one) => one.on('error', ignore));

export const openRedis = () =>
  new Redis({ host: 'redis', commandTimeout: 2000 }).on('error', ignore);

/** Gives `work` a connection of its own. */
export async function inSession(work: (db: Client) => Promise<unknown>): Promise<void> {
  const db = new Client(settings).on('error', ignore);
  try {
    await db.connect();
    await work(db);
  } finally {
    db.end().catch(ignore);
  }
}

/** The rules take this key as the sign that a program does its work. */
export const markWork = (redis: Redis) => redis.set('worked', 1, 'EX', 3);
