// The entry points of the bundle, and the small files through which Node reaches them.

import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';

export const root = join(import.meta.dirname, '../..');

/** Production code imports this, so it stays a module of its own. It has no state. */
export const OBSERVE = 'sim/programs/node/observe';

/** The built code runs the fast-check in this file. Only its types are of the user's copy. */
export const OWN_FAST_CHECK = 'fast-check.mjs';

/** Its `installIn` lets the user's copy of fast-check judge properties. */
export const PLUGIN = 'sim/frontends/property/plugin';

/** The file that starts a process or thread, and the module whose `start` it calls, if any. */
export const programs = {
  'sim/cli/main': 'sim/cli/start',
  'sim/cli/campaign/worker': 'sim/cli/campaign/worker',
  'sim/frontends/action/main': 'sim/frontends/action/main',
  'sim/support/threads/worker': 'sim/support/threads/worker',
};

/**
 * The exports of the package, except `schism/observe`.
 * @returns {Map<string, string>} source paths without the extension, by import specifier
 */
export function exported() {
  /** @type {{ exports: Record<string, string | { default: string }> }} */
  const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const protocols = readdirSync(join(root, 'protocols'));
  const found = new Map();
  for (const [path, target] of Object.entries(manifest.exports)) {
    if (typeof target === 'string') continue;
    for (const protocol of path.includes('*') ? protocols : ['']) {
      const name = target.default.replace('*', protocol).replaceAll(/^\.\/dist\/|\.js$/g, '');
      if (name === OBSERVE || !existsSync(join(root, `${name}.ts`))) continue;
      found.set(path.replace('.', 'schism').replace('*', protocol), name);
    }
  }
  return found;
}

/**
 * @param {string} path
 * @param {string} text
 */
export function write(path, text) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

/**
 * Jest gives a test its own `process`, `node:module` and globals, but the simulator patches the
 * real ones. So an entry loads the bundle in Node's main context.
 * @param {string} from an expression for the entry's own path
 * @param {string} file
 */
const required = (from, file) =>
  `runInThisContext('process').getBuiltinModule('module').createRequire(${from})('${file}')`;
const ESM = "import { runInThisContext } from 'node:vm';\n";
const CJS = "'use strict';\nconst { runInThisContext } = require('node:vm');\n";

/**
 * npx builds a checkout only when it first links it. So there, `npx schism` runs the current
 * sources, as `npm run sim` does. The package has no such script.
 */
const IN_CHECKOUT = `const sim = new URL('../../../scripts/sim.mjs', import.meta.url);
const isOfNpm = /^\\W?schism\\b/.test(process.env.npm_lifecycle_script ?? '');
if (isOfNpm && process.getBuiltinModule('fs').existsSync(sim)) await import(sim.href);
else `;

/**
 * Only an entry gets the copy of fast-check that the test imports: a package has one for `import`
 * and one for `require`, and Jest has one for each file. The matchers and `assertFixed` need none.
 * @param {string} name
 * @param {'import' | 'require'} how
 */
function installing(name, how) {
  if (name !== 'sim/api/property') return '';
  return `const { installIn, namesOfFastCheck } = loader.load('${PLUGIN}');
for (const name of namesOfFastCheck('${how}')) {
  try {
    installIn(${how === 'import' ? 'await ' : ''}${how}(name));
  } catch {}
}\n`;
}

/** @param {string} name */
const loaderFrom = (name) => `${posix.relative(posix.dirname(name), '.')}/load.cjs`;

/**
 * @param {string} folder
 * @param {(name: string) => string[]} namesOf the names that a module exports
 */
export function writeEntries(folder, namesOf) {
  for (const name of exported().values()) {
    write(
      join(folder, `${name}.mjs`),
      `${ESM}const loader = ${required('import.meta.url', loaderFrom(name))};\n` +
        `export const { ${namesOf(name).join(', ')} } = loader.load('${name}');\n` +
        installing(name, 'import'),
    );
    write(
      join(folder, `${name}.cjs`),
      `${CJS}const loader = ${required('__filename', loaderFrom(name))};\n` +
        `module.exports = loader.load('${name}');\n` +
        installing(name, 'require'),
    );
  }
  write(
    join(folder, `${OBSERVE}.cjs`),
    `${CJS}module.exports = ${required('__filename', './observe.js')};\n`,
  );
  for (const [file, name] of Object.entries(programs)) {
    const before = file === 'sim/cli/main' ? IN_CHECKOUT : '';
    write(
      join(folder, `${file}.js`),
      `#!/usr/bin/env node
const { createRequire } = process.getBuiltinModule('module');
const loader = createRequire(import.meta.url)('${loaderFrom(file)}');
${before}await loader.load('${name}', ${purposeOf(file)}).start?.();\n`,
    );
  }
}

/** @param {string} file gets an expression that names its code cache: one for each command */
function purposeOf(file) {
  if (file !== 'sim/cli/main') return `'${file.split('/').at(-2)}-${posix.basename(file)}'`;
  const commands = readdirSync(join(root, 'sim/cli')).filter((name) => !name.includes('.'));
  return `/^(?:${commands.join('|')}|--help|--version)$/.exec(process.argv[2])?.[0] ?? 'run'`;
}
