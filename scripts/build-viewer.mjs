// Builds the trace viewer into one self-contained page. An argument names another folder for it.
//
// A checkout runs this when it first needs the page (sim/support/package/on-demand.ts). The script
// first builds the worker as one classic script, because a worker from a blob may not be a module.
// It then builds the page with that script inlined. The page is renamed into place, because tests
// may read it while another process builds.

import { mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { join } from 'node:path';
import { build } from 'vite';
import { viteSingleFile } from 'vite-plugin-singlefile';

const root = fileURLToPath(new URL('..', import.meta.url));
const page = join(root, 'sim/report/viewer/page');
const bundle = process.argv[2] ?? join(root, 'sim/report/viewer/bundle');
const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

const OF_PROGRAMS = [
  /\/(?:cluster|classes|compose|programs\/story)\/index\.ts$/,
  /\/(?:maelstrom|maelstrom\/adapter|replicas)\/entry\.ts$/,
];

// Stubs out the registry's code that reads folders and runs programs. A page never calls it.
/** @type {import('vite').Plugin} */
const withoutNode = {
  name: 'without-node',
  enforce: 'pre',
  resolveId(id) {
    if (OF_PROGRAMS.some((path) => path.test(id))) return '\0programs';
    return id.startsWith('node:') ? `\0none:${id}` : null;
  },
  async load(id) {
    if (id === '\0programs') return 'export {};';
    if (!id.startsWith('\0none:')) return null;
    // The stub has the same exports as the real module, and each of them throws.
    const names = Object.keys(await import(id.slice('\0none:'.length)));
    const none = 'const none = () => { throw new Error("a page has no file system"); };';
    return `${none}\nexport { ${names.map((name) => `none as ${name}`).join(', ')} };`;
  },
};

// An index.ts re-exports its whole folder, so let the bundler drop modules that are not used.
const rolldownOptions = {
  treeshake: {
    moduleSideEffects: (/** @type {string} */ id) =>
      /viewer\/page\/|node_modules.@?preact|zod.v4.classic/.test(id),
  },
};

/** @satisfies {import('vite').InlineConfig} */
const common = {
  configFile: /** @type {const} */ (false),
  logLevel: /** @type {const} */ ('warn'),
  define: { SCHISM_VERSION: JSON.stringify(version), 'process.env.NODE_ENV': '"production"' },
};

async function workerText() {
  const result = await build({
    ...common,
    root,
    plugins: [withoutNode],
    build: {
      write: false,
      rolldownOptions,
      target: 'es2025',
      lib: { entry: 'sim/report/viewer/fork/worker.ts', formats: ['iife'], name: 'schismWorker' },
    },
  });
  const [made] = Array.isArray(result) ? result : [result];
  if (made === undefined || !('output' in made)) throw new Error('vite built no worker');
  return made.output[0].code;
}

const worker = await workerText();
mkdirSync(bundle, { recursive: true });
const folder = mkdtempSync(join(bundle, 'build-'));
try {
  await build({
    ...common,
    root: page,
    base: './',
    plugins: [withoutNode, viteSingleFile()],
    define: { ...common.define, SCHISM_WORKER: JSON.stringify(worker) },
    oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
    build: {
      outDir: folder,
      emptyOutDir: false,
      target: 'es2025',
      modulePreload: false,
      rolldownOptions,
    },
  });
  renameSync(join(folder, 'index.html'), join(bundle, 'viewer.html'));
} finally {
  rmSync(folder, { recursive: true, force: true });
}
