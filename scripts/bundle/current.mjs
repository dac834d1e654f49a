// Keeps the one bundle of the current sources: for `npm run sim`, the workers of tests and dist/.

import { join } from 'node:path';

// An `import` of these modules would evaluate all its lazy exports, such as web streams.
const { createHash, randomUUID } = process.getBuiltinModule('node:crypto');
const fs = process.getBuiltinModule('node:fs');

const root = join(import.meta.dirname, '../..');
const bundles = join(root, '.cache/sim');
/** A bundle is kept this long after its last use, because that process may still start workers. */
const KEPT_MS = 3_600_000;
/** esbuild is a Go program, which would spend a third of its time on collecting garbage. */
const LESS_COLLECTION = { GOGC: '400' };

/** Changes with any source or locked dependency, but not when an extra or a page is added. */
function stamp() {
  const looks = [];
  const folders = ['sim', 'protocols', 'invariants', 'scripts/bundle'];
  // Node's own recursive listing is several times slower.
  for (const folder of folders) {
    for (const entry of fs.readdirSync(`${root}/${folder}`, { withFileTypes: true })) {
      const path = `${folder}/${entry.name}`;
      if (path === 'sim/report/viewer/bundle') continue;
      if (entry.isDirectory()) folders.push(path);
      else if (/\.(?:ts|mjs)$/.test(path)) looks.push(path, fs.statSync(`${root}/${path}`).ctimeMs);
    }
  }
  const hash = createHash('sha256').update(looks.join());
  for (const name of ['package.json', 'package-lock.json', 'node_modules/.package-lock.json']) {
    if (fs.existsSync(join(root, name))) hash.update(fs.readFileSync(join(root, name)));
  }
  return hash.digest('hex').slice(0, 16);
}

/**
 * @param {string} folder is created atomically, because several processes may start at once
 * @param {'ignore' | 'inherit'} stdio
 */
function make(folder, stdio) {
  fs.mkdirSync(bundles, { recursive: true });
  const remove = (/** @type {string} */ path) => fs.rmSync(path, { recursive: true, force: true });
  for (const old of fs.readdirSync(bundles).map((name) => join(bundles, name))) {
    if (Date.now() - fs.statSync(old).mtimeMs > KEPT_MS) remove(old);
  }
  // Other users could not read a folder of `mkdtemp`.
  const unfinished = `${folder}-${randomUUID()}`;
  fs.mkdirSync(unfinished);
  try {
    // In a process of its own, the build leaves no garbage and no esbuild behind in this one.
    const { execFileSync } = process.getBuiltinModule('node:child_process');
    const script = join(root, 'scripts/bundle/checkout.mjs');
    const env = { ...LESS_COLLECTION, ...process.env };
    execFileSync(process.execPath, [script, unfinished], { env, stdio });
    fs.renameSync(unfinished, folder);
  } finally {
    remove(unfinished);
  }
}

/**
 * @param {'ignore' | 'inherit'} [stdio] where the errors of a build go
 * @returns {Promise<string | null>} the folder of the current bundle
 */
export async function currentBundle(stdio = 'ignore') {
  let folder = join(bundles, stamp());
  try {
    if (fs.existsSync(folder)) {
      fs.utimesSync(folder, new Date(), new Date());
      return folder;
    }
    (await import('../protocol-lists.mjs')).noticeProtocols();
    folder = join(bundles, stamp());
    make(folder, stdio);
  } catch (error) {
    // The checkout is read-only, another process won the race, or a source has an error.
    if (stdio === 'inherit' && !fs.existsSync(folder)) console.error(String(error));
  }
  return fs.existsSync(folder) ? folder : null;
}
