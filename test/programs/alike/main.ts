/** Runs all cases one after the other; the same file runs in Node and in the simulation. */
import { format } from 'node:util';
import { cases } from './all.ts';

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
// Flush first, because an exit discards output that the pipe has not accepted yet.
process.stdout.write('', () => process.exit(0));
