/** Runs all cases one after the other; the same file runs in Node and in the simulation. */
import { format } from 'node:util';
import { addresses } from './addresses.ts';
import type { Cases } from './case.ts';
import { clients } from './clients.ts';
import { http2Cases } from './http2.ts';
import { keys } from './keys.ts';
import { modules } from './modules.ts';
import { order } from './order.ts';
import { sockets } from './sockets.ts';
import { streams } from './streams.ts';

const cases: Cases = {
  ...order,
  ...modules,
  ...streams,
  ...sockets,
  ...addresses,
  ...clients,
  ...http2Cases,
  ...keys,
};
const LIMIT_MS = 20_000;

for (const [name, run] of Object.entries(cases)) {
  const say = (...given: unknown[]) => {
    console.log(`${name}: ${format(...given).replaceAll(/\s*\n\s*/g, ' ')}`);
  };
  let limit: NodeJS.Timeout | undefined;
  const late = new Promise<void>((resolve) => {
    limit = setTimeout(() => {
      say('has not ended');
      resolve();
    }, LIMIT_MS);
  });
  await Promise.race([late, Promise.resolve(run(say)).catch((error) => say('fails:', error))]);
  clearTimeout(limit);
}
// An exit loses what a pipe has not taken yet.
process.stdout.write('', () => process.exit(0));
