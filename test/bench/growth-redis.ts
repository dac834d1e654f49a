/** The growth of the Redis stand-in with keys that expire, each at a time of its own. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** It fails unless all keys were there at once, and are gone at the end. */
const program = `
import assert from 'node:assert';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
const keys = Number(process.env.KEYS);
let replies = '';
const socket = connect(6379, 'redis').on('data', (chunk) => (replies += chunk));
const start = Date.now() + 60_000;
for (let i = 0; i < keys; i++) socket.write('SET k' + i + ' v PXAT ' + (start + i) + '\\r\\n');
socket.write('DBSIZE\\r\\n');
await sleep(61_000 + keys);
socket.write('DBSIZE\\r\\n');
await sleep(1000);
assert(replies.endsWith(':' + keys + '\\r\\n:0\\r\\n'));
socket.end();`;

export const expiringKeys = (folder: string) =>
  ({
    what: 'run Redis, 10000 to 100000 expiring keys',
    sizes: [10, 10_000],
    command(keys: number): string[] {
      const programs = { redis: { run: 'redis' }, app: { run: './keys.mjs', env: { KEYS: keys } } };
      const scenario = { name: 'growth', programs, duration: '300s', max_events: 1_000_000 };
      writeFileSync(join(folder, 'keys.mjs'), program);
      writeFileSync(join(folder, 'keys.yaml'), JSON.stringify(scenario));
      return ['run', join(folder, 'keys.yaml'), '--no-trace', '--json'];
    },
  }) as const;
