/** A client of one Redis server, or of the primary that the given Sentinels name. */
import { Redis } from 'ioredis';
import { confirmForEver } from './confirm.ts';

const hosts = process.env['SENTINELS']?.split(',') ?? [];

await confirmForEver(() => {
  const sentinels = hosts.map((host) => ({ host }));
  hosts.push(...hosts.splice(0, 1));
  const where = hosts.length === 0 ? { host: 'redis' } : { sentinels, name: 'main' };
  const redis = new Redis({ ...where, retryStrategy: () => null }).on('error', () => {});
  return {
    call: (name = '', ...words) => redis.call(name, ...words),
    close: () => redis.disconnect(),
  };
});
