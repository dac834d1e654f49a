// `prepare` and `prepack`: builds what is not current. npm runs it twice for an install from git,
// and twice for each `npm pack`.
//
// A package needs the pages and the declarations. A checkout gets only the bundle in dist/, so that
// `npx schism` and imports of `schism` work in it. It builds a page when that is first needed.

import { execSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';

const root = join(import.meta.dirname, '..');
const record = join(root, '.cache/built');
const pages = 'sim/report/viewer/bundle';
const outputs = ['dist', pages];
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

/**
 * Whether npm only sets up this checkout. An install from git does that too, but then packs it:
 * npm with a `prepare` that has started in the user's project, and pnpm with `prepack`.
 */
function isSetUp() {
  const { npm_command: command = '', INIT_CWD: startedIn = '' } = process.env;
  return ['install', 'ci', 'exec'].includes(command) && (startedIn + sep).startsWith(root + sep);
}

// Read before the build, so that an edit during it leads to another one.
const sources = hashOf(inputs);
const packageState = () => `package ${sources} ${hashOf(outputs)}`;
const checkoutState = () => `checkout ${sources} ${hashOf(['dist'])}`;
const state = isSetUp() ? checkoutState : packageState;

const built = existsSync(record) ? readFileSync(record, 'utf8') : null;
if (built !== state() && built !== packageState()) {
  // Less garbage collection in esbuild and tsc, which are Go programs.
  const env = { GOGC: '400', ...process.env };
  const command = isSetUp()
    ? 'node scripts/build.mjs --no-types'
    : 'npm run --silent viewer:build && node scripts/build.mjs';
  rmSync(join(root, pages), { recursive: true, force: true });
  execSync(command, { cwd: root, env, stdio: 'inherit' });
  mkdirSync(dirname(record), { recursive: true });
  writeFileSync(record, state());
}
