// Finds or installs a second version of Node, to show that results do not depend on the version.

import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));
/** One of each major version that is supported. */
export const versions = ['24.21.0', '22.23.3', '20.20.2'];

/** A version whose major number is not that of the running Node. */
export const secondVersion =
  versions.find((version) => version.split('.')[0] !== process.versions.node.split('.')[0]) ??
  versions[0];

const system = process.platform === 'win32' ? 'win' : process.platform;
const packageName = `node-${system}-${process.arch}`;
const cacheOf = (version = secondVersion) => join(root, '.cache', `node-${version}`);

/**
 * The path of the second Node if it is installed, else null. `npm run second-node` installs it.
 * @returns {string | null}
 */
export function secondNode(version = secondVersion) {
  const file = system === 'win' ? 'node.exe' : 'node';
  const binary = join(cacheOf(version), 'node_modules', packageName, 'bin', file);
  return existsSync(binary) ? binary : null;
}

/**
 * Installs the second Node from the package registry (about 190 MB on disk) if it is missing.
 * It must not become a dependency: its `node` would then be the one that runs npm's scripts.
 * @returns {string | null} its path, or null when the registry or this system has none
 */
export function fetchSecondNode(version = secondVersion) {
  if (secondNode(version) !== null) return secondNode(version);
  const cache = cacheOf(version);
  mkdirSync(cache, { recursive: true });
  const name = `${packageName}@${version}`;
  const options = ['--no-save', '--no-audit', '--no-fund', '--ignore-scripts', '--fetch-retries=1'];
  const result = spawnSync('npm', ['install', ...options, '--prefix', cache, name], {
    cwd: cache,
    encoding: 'utf8',
    timeout: 180_000,
    shell: process.platform === 'win32',
  });
  if (result.status !== 0) console.error(`npm could not install ${name}:\n${result.stderr ?? ''}`);
  return secondNode(version);
}

/**
 * Runs a command with the second Node first in PATH, so that npx and scripts use it too.
 * @param {string} node
 * @param {readonly string[]} command
 * @returns {number} its exit code
 */
export function runWith(node, [program = 'node', ...args]) {
  const separator = process.platform === 'win32' ? ';' : ':';
  const path = [dirname(node), join(root, 'node_modules', '.bin'), process.env['PATH']];
  const result = spawnSync(program, args, {
    stdio: 'inherit',
    env: { ...process.env, PATH: path.join(separator) },
  });
  if (result.error !== undefined) throw result.error;
  return result.status ?? 1;
}
