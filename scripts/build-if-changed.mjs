// `prepare`: builds the viewer and dist/, unless they are current. npm runs it twice for an install
// from git, and again for each `npm pack`.

import { execSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const root = join(import.meta.dirname, '..');
const record = join(root, '.cache/built');
const outputs = ['dist', 'sim/report/viewer/bundle'];
const inputs = [
  'sim',
  'protocols',
  'invariants',
  'scripts',
  'package.json',
  'package-lock.json',
  'tsconfig.json',
  'tsconfig.base.json',
  'node_modules/.package-lock.json',
];

/**
 * @param {string} path
 * @returns {string[]}
 */
function filesIn(path) {
  const stats = statSync(join(root, path), { throwIfNoEntry: false });
  if (stats === undefined) return [];
  if (!stats.isDirectory()) return [path];
  return readdirSync(join(root, path))
    .filter((name) => name !== 'node_modules' && !name.endsWith('.cache'))
    .map((name) => `${path}/${name}`)
    .filter((inner) => !outputs.includes(inner))
    .flatMap(filesIn);
}

/** @param {string[]} paths */
function hashOf(paths) {
  const hash = createHash('sha256');
  for (const file of paths.flatMap(filesIn)) {
    hash.update(`\0${file}\0`).update(readFileSync(join(root, file)));
  }
  return hash.digest('hex');
}

// Read before the build, so that an edit during it leads to another one.
const sources = hashOf(inputs);
if (!existsSync(record) || readFileSync(record, 'utf8') !== sources + hashOf(outputs)) {
  // Less garbage collection in esbuild and tsc, which are Go programs.
  const env = { GOGC: '400', ...process.env };
  const command = 'npm run --silent viewer:build && npm run --silent build';
  execSync(command, { cwd: root, env, stdio: 'inherit' });
  mkdirSync(dirname(record), { recursive: true });
  writeFileSync(record, sources + hashOf(outputs));
}
