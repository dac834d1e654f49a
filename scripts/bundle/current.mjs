// Keeps a bundle of the current sources, for `npm run sim` and for the workers of tests.

import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
} from 'node:fs';
import { join } from 'node:path';

const root = join(import.meta.dirname, '../..');
const bundles = join(root, '.cache/sim');
/** A bundle is kept this long after its last use, because that process may still start workers. */
const KEPT_MS = 3_600_000;

/** Changes with any source or dependency. */
function stamp() {
  const sources = ['sim', 'protocols', 'invariants', 'scripts/bundle'].flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((path) => /\.(?:ts|mjs)$/.test(path))
      .map((path) => `${folder}/${path}`),
  );
  const looks = [...sources, 'package.json', 'node_modules'].map(
    (path) => `${path} ${statSync(`${root}/${path}`).ctimeMs}`,
  );
  return createHash('sha256').update(looks.join()).digest('hex').slice(0, 16);
}

/** @param {string} folder is created atomically, because several processes may start at once */
async function make(folder) {
  mkdirSync(bundles, { recursive: true });
  for (const old of readdirSync(bundles).map((name) => join(bundles, name))) {
    if (Date.now() - statSync(old).mtimeMs > KEPT_MS) rmSync(old, { recursive: true, force: true });
  }
  const unfinished = mkdtempSync(`${folder}-`);
  try {
    // Bundling evaluates the modules, and this process must have only one copy of them.
    const { execFileSync } = await import('node:child_process');
    const script = join(root, 'scripts/bundle/checkout.mjs');
    execFileSync(process.execPath, [script, unfinished], { stdio: 'ignore' });
    renameSync(unfinished, folder);
  } finally {
    rmSync(unfinished, { recursive: true, force: true });
  }
}

/** @returns {Promise<string | null>} the folder of the current bundle */
export async function currentBundle() {
  let folder = join(bundles, stamp());
  try {
    if (existsSync(folder)) {
      utimesSync(folder, new Date(), new Date());
      return folder;
    }
    (await import('../protocol-lists.mjs')).noticeProtocols();
    folder = join(bundles, stamp());
    await make(folder);
  } catch {
    // The checkout is read-only, another process won the race, or a source has an error.
  }
  return existsSync(folder) ? folder : null;
}
