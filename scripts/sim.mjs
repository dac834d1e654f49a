// `npm run sim`: runs the command line from the current sources. Commands with a quick start
// (sim/cli/quick.ts) run from a bundle, which is rebuilt when a source changes.

import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
} from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

const root = join(import.meta.dirname, '..');
const bundles = join(root, '.cache/sim');
/** An outdated bundle is kept this long, because another process may be about to start it. */
const KEPT_MS = 600_000;

/** Changes with any source or dependency. */
function stamp() {
  const sources = ['sim', 'protocols', 'invariants', 'scripts'].flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((path) => /\.(?:ts|mjs)$/.test(path))
      .map((path) => `${folder}/${path}`),
  );
  const looks = [...sources, 'node_modules'].map(
    (path) => `${path} ${statSync(`${root}/${path}`).ctimeMs}`,
  );
  return createHash('sha256').update(looks.join()).digest('hex').slice(0, 16);
}

/** @param {string} folder is created atomically, because several processes may start at once */
async function make(folder) {
  const { build } = await import('esbuild');
  const { bundleCli } = await import('./bundle-cli.mjs');
  mkdirSync(bundles, { recursive: true });
  for (const old of readdirSync(bundles).map((name) => join(bundles, name))) {
    if (Date.now() - statSync(old).mtimeMs > KEPT_MS) rmSync(old, { recursive: true, force: true });
  }
  const unfinished = mkdtempSync(`${folder}-`);
  await bundleCli(unfinished);
  await build({ entryPoints: [join(root, 'sim/cli/quick.ts')], outdir: unfinished });
  renameSync(unfinished, folder);
}

/** @returns {Promise<{ start(): Promise<void> } | null>} */
async function quickly() {
  try {
    let folder = join(bundles, stamp());
    if (!existsSync(folder)) {
      (await import('./protocol-lists.mjs')).noticeProtocols();
      folder = join(bundles, stamp());
      await make(folder);
    }
    const { quickStart } = await import(pathToFileURL(join(folder, 'quick.js')).href);
    return quickStart(join(folder, 'bundle.cjs'));
  } catch {
    // The checkout is read-only, another process won the race, or a source has an error.
    return null;
  }
}

async function fromSources() {
  await import('./sources/register.mjs');
  return import('../sim/cli/start.ts');
}

await ((await quickly()) ?? (await fromSources())).start();
