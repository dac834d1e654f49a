// Bundles the command line for its quick start (sim/cli/quick.ts).

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';

const root = join(import.meta.dirname, '..');

/** Not bundled: the commands without a quick start, and the programs' runtime. */
const elsewhere = /(?:command|programs\/index|maelstrom\/entry)\.ts$/;
const needed = /\W(?:run|validate|search|replay|explain|shrink|trace)$/;

/** zod would compile a validator for each schema, which is slower overall for a few files. */
const prelude = `'use strict';
const bundleUrl = require('node:url').pathToFileURL(__filename).href;
globalThis.__zod_globalConfig = { jitless: true };`;

/** @type {import('esbuild').Plugin} */
const onlyQuickCommands = {
  name: 'only-quick-commands',
  setup(bundler) {
    // zod's messages in other languages are never shown.
    bundler.onLoad({ filter: /zod.v4.locales.index\.js$/ }, () => ({ contents: '' }));
    bundler.onResolve({ filter: elsewhere }, ({ kind, path, resolveDir }) => {
      return kind === 'dynamic-import' && !needed.test(join(resolveDir, path, '..'))
        ? { path, external: true }
        : null;
    });
  },
};

/**
 * Writes bundle.cjs, and the licences of the packages in it.
 * @param {string} folder two or three levels below the root, so that it finds package.json
 */
export async function bundleCli(folder) {
  const { metafile, outputFiles } = await build({
    absWorkingDir: root,
    entryPoints: ['sim/cli/start.ts'],
    write: false,
    bundle: true,
    platform: 'node',
    format: 'cjs',
    target: 'node20',
    mainFields: ['module', 'main'],
    external: ['esbuild', 'fast-check', 'tsx'],
    plugins: [onlyQuickCommands],
    supported: { 'dynamic-import': false },
    define: { 'import.meta.url': 'bundleUrl' },
    banner: { js: prelude },
    minifyWhitespace: true,
    minifySyntax: true,
    lineLimit: 500,
    metafile: true,
    logLevel: 'error',
  });
  // V8 reads pure ASCII without decoding and in half the memory. esbuild does not escape regexps.
  const text = (outputFiles[0]?.text ?? '').replaceAll(
    /[\u0080-\uffff]/g,
    (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  writeFileSync(join(folder, 'bundle.cjs'), text);
  const packages = Object.keys(metafile.inputs).flatMap(
    (path) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path) ?? [],
  );
  writeFileSync(
    join(folder, 'bundle.licences.txt'),
    [...new Set(packages)].map(licenceOf).join('\n'),
  );
}

/** @param {string} path of a package, whose licence is a file or the end of its README */
function licenceOf(path) {
  const file = readdirSync(join(root, path)).find((name) => /^licen[cs]e/i.test(name));
  const text = readFileSync(join(root, path, file ?? 'README.md'), 'utf8');
  const from = file === undefined ? text.search(/^\W*licen[cs]e/im) : 0;
  return `== ${path.replace(/^.*node_modules\//, '')}\n\n${text.slice(from)}`;
}
