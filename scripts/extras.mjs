// Installs the extras: the development dependencies that `npm install` leaves out.
//
// They have their own lock, like the other tools. But sources, examples and tests import them, so
// they must be in the checkout's node_modules. npm installs them into an empty folder, from which
// they move there. Packages in use stay untouched, and several processes may install at once.

import { spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readdirSync } from 'node:fs';
import { accessSync, constants, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const modules = join(import.meta.dirname, '../node_modules');
const extras = join(import.meta.dirname, 'tools/extras');

/** The last two override what a calling npm passes on, as in `npm pack --dry-run`. */
const FLAGS = '--include=dev --ignore-scripts --no-audit --no-fund --no-dry-run --no-global';

/**
 * @param {string} folder
 * @returns {{ version?: string, devDependencies?: Record<string, string> }}
 */
function manifestIn(folder) {
  const file = join(folder, 'package.json');
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
}

const versions = manifestIn(extras).devDependencies ?? {};

/**
 * Installs those of `names` that are missing or have another version, with their dependencies.
 * If it cannot, it says why and ends the process, because no caller can go on without them.
 * @param {readonly string[]} names
 */
export function installExtras(names = Object.keys(versions)) {
  const unknown = names.filter((name) => !Object.hasOwn(versions, name));
  if (unknown.length > 0) {
    stop(`No such extra: ${unknown.join(', ')}. There are: ${Object.keys(versions).join(', ')}`, 2);
  }
  const missing = names.filter(
    (name) => manifestIn(join(modules, name)).version !== versions[name],
  );
  if (missing.length === 0) return;

  try {
    mkdirSync(modules, { recursive: true });
    accessSync(modules, constants.W_OK);
  } catch {
    stop(
      `This checkout is read-only. As its owner, run: npm run extras -- ${missing.join(' ')}`,
      1,
    );
  }
  console.error(`Installing on first use: ${missing.join(', ')}`);
  if (!install(missing)) {
    stop(`The install failed. With a network, run: npm run extras -- ${missing.join(' ')}`, 1);
  }
}

/**
 * @param {string} message
 * @param {number} exitCode
 */
function stop(message, exitCode) {
  console.error(message);
  process.exit(exitCode);
}

/**
 * @param {readonly string[]} missing
 * @returns {boolean} whether npm succeeded
 */
function install(missing) {
  const cwd = mkdtempSync(join(modules, '.extras-'));
  try {
    // npm skips the packages of the lock that this manifest does not need.
    const devDependencies = Object.fromEntries(missing.map((name) => [name, versions[name]]));
    writeFileSync(join(cwd, 'package.json'), JSON.stringify({ devDependencies }));
    copyFileSync(join(extras, 'package-lock.json'), join(cwd, 'package-lock.json'));
    const command = `npm ci ${FLAGS} --loglevel=error --prefix .`;
    const { status } = spawnSync(command, { cwd, shell: true, stdio: ['ignore', 2, 2] });
    if (status === 0) moveAll(join(cwd, 'node_modules'));
    return status === 0;
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

/**
 * Moves packages and their commands into the checkout. The extras themselves move last, so that
 * an interrupted install does not look complete.
 * @param {string} staged
 */
function moveAll(staged) {
  const names = readdirSync(staged).flatMap((name) => {
    if (name.startsWith('@') || name === '.bin') {
      return readdirSync(join(staged, name)).map((inner) => `${name}/${inner}`);
    }
    return name.startsWith('.') ? [] : [name];
  });
  for (const name of names.toSorted((a, b) => Number(a in versions) - Number(b in versions))) {
    move(join(staged, name), join(modules, name));
  }
}

/**
 * Replaces `to`, unless it has the same version.
 * @param {string} from
 * @param {string} to
 */
function move(from, to) {
  if (existsSync(to)) {
    if (manifestIn(to).version === manifestIn(from).version) return;
    rmSync(to, { recursive: true });
  }
  mkdirSync(dirname(to), { recursive: true });
  try {
    renameSync(from, to);
  } catch (error) {
    // Another process may have been faster.
    if (!existsSync(to)) throw error;
  }
}
