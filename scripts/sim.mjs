// `npm run sim`: the command line from the sources as they are now. What may start quickly
// (sim/cli/quick.ts) runs from a bundle, made anew when a source has changed; the rest unbundled.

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
/** So long after it was made, a bundle of other sources may be about to be started. */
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

/** @param {string} folder appears whole or not at all, for several processes may start at once */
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
    // The checkout is read-only, another process was first, or a source is broken (told later).
    return null;
  }
}

async function fromSources() {
  await import('./sources/register.mjs');
  return import('../sim/cli/start.ts');
}

await ((await quickly()) ?? (await fromSources())).start();
