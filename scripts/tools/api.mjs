// `npm run api`: writes the manual's pages of types. With --check, it fails if one is outdated.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { apiPages } from './api-pages.mjs';
import { root } from './public-names.mjs';

const { values } = parseArgs({ options: { check: { type: 'boolean' } } });

for (const { path, text } of apiPages()) {
  if (!values.check) writeFileSync(join(root, path), text);
  else if (readFileSync(join(root, path), 'utf8') !== text) {
    console.log(`${path} is outdated: npm run api`);
    process.exitCode = 1;
  }
}
