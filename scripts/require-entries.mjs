// Writes the CommonJS entry of each export. Jest's `require` cannot load ES modules, so the entry
// calls Node's own `require`. Outside Jest it gives the same modules as `import`.

import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';

/** @param {string} file */
const entry = (file) => `'use strict';
// Jest replaces \`process\` and \`node:module\`; Node's main context has the real ones.
const real = require('node:vm').runInThisContext('process').getBuiltinModule('module');
module.exports = real.createRequire(__filename)('./${file}');
`;

/** @param {string} root the folder of the built package */
export function writeRequireEntries(root) {
  /** @type {{ exports: Record<string, string | { default: string }> }} */
  const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const protocols = readdirSync(join(root, 'dist/protocols'));
  const files = Object.values(manifest.exports)
    .flatMap((target) => (typeof target === 'string' ? [] : [target.default]))
    .flatMap((path) => (path.includes('*') ? protocols.map((one) => path.replace('*', one)) : path))
    .map((path) => join(root, path))
    .filter((path) => existsSync(path));
  for (const file of files) writeFileSync(file.replace(/\.js$/, '.cjs'), entry(basename(file)));
}
