// `npm run tools`: installs the packages of scripts/tools/, unless they match its lock file.
// An argument names a folder in it that has packages of its own.

import { execSync } from 'node:child_process';
import { statSync } from 'node:fs';
import { join } from 'node:path';

const cwd = join(import.meta.dirname, './tools', process.argv[2] ?? '');
/** @param {string} file */
const timeOf = (file) => statSync(join(cwd, file), { throwIfNoEntry: false })?.mtimeMs ?? 0;

if (timeOf('node_modules/.package-lock.json') < timeOf('package-lock.json')) {
  execSync('npm ci --include=dev --ignore-scripts --no-audit --no-fund', { cwd, stdio: 'inherit' });
}
