/** `trace refresh` after a user's protocol has changed. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect } from 'vitest';
import { cli, temporaryFolder } from './harness.ts';
import { slow } from '../helpers/slow.ts';

const root = process.cwd();
const folder = temporaryFolder();
afterAll(() => process.chdir(root));

const lock = readFileSync('test/examples/lock.ts', 'utf8');
const scenario = `name: a lock that is taken back too early
protocol: ./lock.ts
cluster_config: { nodes: 3 }
options: { lease: true }
`;

/**
 * Changes to a new folder whose lock sends `acquire`. Each version needs its own folder, because a
 * process loads a path only once. A trace names its module relative to the working directory.
 */
function enter(version: string, acquire: string): void {
  mkdirSync(join(folder, version));
  process.chdir(join(folder, version));
  writeFileSync(
    'lock.ts',
    lock.replace("send('n1', { type: 'Acquire' })", `send('n1', ${acquire})`),
  );
}

slow('a trace is refreshed when messages of its protocol have changed, not otherwise', async () => {
  const trace = join(folder, 'kept', 'lock-1.msgpack');
  const refresh = () => cli(['trace', 'refresh', trace]);
  enter('first', "{ type: 'Acquire' }");
  writeFileSync('lock.yaml', scenario);
  await cli(['search', 'lock.yaml', '--seed', '1', '--runs', '1000', '--out', `${folder}/kept/`]);
  expect((await refresh()).out).toContain('1 unchanged, 0 refreshed, 0 lost');

  enter('changed', "{ type: 'Acquire', attempt: 1 } as never");
  expect((await cli(['replay', trace])).code).toBe(4);
  const { out, code } = await refresh();
  expect(out).toMatch(/lock\/mutual-exclusion, 7 → 7 events\n0 unchanged, 1 refreshed, 0 lost/);
  expect(code).toBe(0);
  expect((await cli(['replay', trace])).code).toBe(0);

  enter('harmless', "{ type: 'Release', loan: 0 }");
  const lost = await refresh();
  expect(lost.out).toContain('lock/mutual-exclusion was not found again');
  expect(lost.code).toBe(4);
});
