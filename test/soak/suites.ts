/** The test files that do a short version of a long search, run with their full amounts. */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Soak } from './soak.ts';

const root = join(import.meta.dirname, '../..');
/** The imports of a file that has a longer version. */
const SHORTENS = /\/(?:amount|journey)\.ts'/;

function suite(ending: string): Soak {
  return {
    what: `run of the *${ending} files that have a longer version`,
    amount: 1,
    parts: () => 1,
    run() {
      const files = readdirSync(join(root, 'test'), { recursive: true, encoding: 'utf8' })
        .filter((path) => path.endsWith(ending))
        .map((path) => join('test', path))
        .filter((path) => SHORTENS.test(readFileSync(join(root, path), 'utf8')));
      const env = { ...process.env, SCHISM_SOAK: '1' };
      const command = `npm run test:all -- ${files.join(' ')}`;
      const { status } = spawnSync(command, { cwd: root, env, shell: true, stdio: 'inherit' });
      return { done: 1, alarms: status === 0 ? [] : ['SCHISM_SOAK=1 npm run test:all fails'] };
    },
  };
}

export const tests = suite('.test.ts');
export const outside = suite('.outside.ts');
