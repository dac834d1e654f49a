/** An extra that cannot be installed gives a remedy, and leaves nothing behind. */
import { spawnSync } from 'node:child_process';
import { cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();

function installOffline(name: string) {
  for (const path of ['extras.mjs', 'install-extras.mjs', 'tools/extras']) {
    cpSync(join('scripts', path), join(folder, 'scripts', path), { recursive: true });
  }
  return spawnSync(process.execPath, ['scripts/install-extras.mjs', name], {
    cwd: folder,
    env: { ...process.env, npm_config_offline: 'true', npm_config_cache: join(folder, 'cache') },
    encoding: 'utf8',
  });
}

test('an unknown extra is refused with the known ones', () => {
  const { status, stderr } = installOffline('type-script');
  expect(status).toBe(2);
  expect(stderr).toMatch(/^No such extra: type-script\. There are: .*typescript/);
});

slow('a failed install ends with the command that repeats it', () => {
  const { status, stderr } = installOffline('typescript');
  expect(status).toBe(1);
  expect(stderr).toMatch(/npm run extras -- typescript\n$/);
  expect(readdirSync(join(folder, 'node_modules'))).toEqual([]);
});
