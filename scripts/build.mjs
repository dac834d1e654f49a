// `npm run build`: writes dist/, around a copy of the current bundle. With `-- --no-types` it
// compiles no separate modules or declarations: those of the exports point at the sources.

import { execSync } from 'node:child_process';
import { appendFileSync, chmodSync, cpSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { dirname, join, posix, relative } from 'node:path';
import { build } from 'esbuild';
import { licencesOf, readSources, writeLoader } from './bundle/bundle.mjs';
import { currentBundle } from './bundle/current.mjs';
import { exported, OBSERVE, OWN_FAST_CHECK, programs, root, write } from './bundle/entries.mjs';
import { installExtras } from './extras.mjs';

const dist = join(root, 'dist');

/** @param {string} folder of the bundle, whose source map names the sources relative to it */
function copyBundle(folder) {
  rmSync(dist, { recursive: true, force: true });
  cpSync(folder, dist, { recursive: true, filter: (path) => !path.endsWith('.cache') });
  const map = join(dist, 'bundle.cjs.map');
  const up = relative(folder, root).replaceAll('\\', '/');
  write(map, readFileSync(map, 'utf8').replaceAll(`"${up}/`, '"../'));
  chmodSync(join(dist, 'sim/cli/main.js'), 0o755);
}

/**
 * Node runs the bundle. Separate modules are for bundlers: Schism's own, for the code that runs in
 * the realm and in the viewer, and the user's.
 * @param {string[]} names
 */
async function writeModules(names) {
  const { outputFiles } = await build({
    absWorkingDir: root,
    entryPoints: names.map((name) => `${name}.ts`),
    outdir: dist,
    outbase: root,
    write: false,
    target: 'node26',
    logLevel: 'error',
  });
  const specifier = /((?:^(?:import|export|\}).* from |^import |\bimport\()"\.[^"]*)\.ts"/gm;
  for (const { path, text } of outputFiles) {
    const linked = text.replaceAll(specifier, '$1.js"');
    const own = relative(dirname(path), join(dist, OWN_FAST_CHECK)).replaceAll('\\', '/');
    write(path, linked.replaceAll('from "fast-check"', `from "${own}"`));
  }
}

/**
 * Vitest resolves an export as a bundler does, but then lets Node load it. So the choice between
 * the bundle and the separate modules is made one step later, by `imports` in package.json.
 * In a linked checkout Vitest also takes that step, with the conditions `node` and `development`.
 */
function deferChoice() {
  for (const name of exported().values()) {
    renameSync(join(dist, `${name}.js`), join(dist, `${name}.separate.js`));
    write(join(dist, `${name}.js`), `export * from '#entry/${name}';\n`);
  }
}

/** As dependencies, stdlib's functions would add nearly two hundred packages to each install. */
async function writeMathLibrary() {
  const name = 'sim/programs/node/inside/math/library';
  const { metafile } = await build({
    absWorkingDir: root,
    entryPoints: [`${name}.ts`],
    outfile: join(dist, `${name}.js`),
    bundle: true,
    metafile: true,
    platform: 'node',
    format: 'esm',
    minify: true,
    legalComments: 'none',
    logLevel: 'error',
  });
  appendFileSync(
    join(dist, 'bundle.licences.txt'),
    `\n${licencesOf(Object.keys(metafile.inputs))}`,
  );
}

/**
 * Removes the declarations that no export leads to.
 * @param {string[]} names
 */
function pruneDeclarations(names) {
  const reached = new Set([...exported().values(), OBSERVE]);
  for (const name of reached) {
    const text = readFileSync(join(dist, `${name}.d.ts`), 'utf8');
    for (const [, path = ''] of text.matchAll(/(?:from |import[ (])['"](\.[^'"]*)\.[jt]s['"]/g)) {
      const target = posix.join(name, '..', path);
      if (names.includes(target)) reached.add(target);
    }
  }
  for (const name of names) if (!reached.has(name)) rmSync(join(dist, `${name}.d.ts`));
}

/** Writes files that only re-export the sources, so that an editor and a bundler find `schism`. */
function pointAtSources() {
  for (const name of [...exported().values(), OBSERVE]) {
    const source = posix.relative(posix.dirname(`dist/${name}`), name);
    write(join(dist, `${name}.d.ts`), `export * from '${source}.js';\n`);
    write(join(dist, `${name}.js`), `export * from '${source}.ts';\n`);
  }
}

copyBundle((await currentBundle('inherit')) ?? process.exit(1));
if (process.argv.includes('--no-types')) {
  await writeLoader(dist, { modules: root, extension: '.ts' });
  pointAtSources();
  // Node itself loads this one.
  await writeModules([OBSERVE]);
} else {
  const names = [...readSources().keys()];
  await writeLoader(dist, { modules: dist, extension: '.js' });
  await writeModules(names.filter((name) => !(name in programs)));
  await writeMathLibrary();
  installExtras(['typescript']);
  // Each further thread would infer the same types again.
  const tsc = 'tsc -p scripts/tsconfig.build.json --emitDeclarationOnly --singleThreaded';
  execSync(tsc, { cwd: root, stdio: 'inherit' });
  pruneDeclarations(names);
}
deferChoice();
