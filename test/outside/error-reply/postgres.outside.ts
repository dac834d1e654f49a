/** Under `error-reply`, both engines answer as a real Postgres whose statements are cancelled. */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { runFile } from '../../programs/run-programs.ts';
import { isInstalled, startRealPostgres } from '../postgres/real-postgres.ts';

const run = fileURLToPath(new URL('postgres-client.ts', import.meta.url));

test.skipIf(!isInstalled)('a cancelled statement aborts its transaction', async () => {
  const { port, stop } = await startRealPostgres();
  onTestFinished(stop);
  const env = { ...process.env, PORT: String(port) };
  const real = execFileSync(process.execPath, ['--import=tsx', run], { env, encoding: 'utf8' });
  expect(real.match(/57014/g)).toHaveLength(3);
  for (const engine of ['server', 'pglite'] as const) {
    const scenario = {
      programs: { db: { run: 'postgres', options: { engine } }, app: { run } },
      faults: [{ at: '0s', 'error-reply': { nodes: 'db', skip: 1, count: 3 } }],
    };
    const { said } = await runFile(JSON.stringify(scenario), `${run}.yaml`, '1');
    expect(said.map((line) => `${line.replace('app: ', '')}\n`).join(''), engine).toBe(real);
  }
});
