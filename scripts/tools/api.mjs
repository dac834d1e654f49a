// `npm run api`: writes the manual's pages of types, and fails if a released type has changed.
// --check only compares the types, and with --pages those pages too.
// --freeze FILE stores the types of a new release.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { apiPages } from './api-pages.mjs';
import { breaks } from './breaks.mjs';
import { publicTypes, root } from './public-names.mjs';

function writePages() {
  for (const { path, text } of apiPages()) writeFileSync(join(root, path), text);
}

function checkPages() {
  for (const { path, text } of apiPages()) {
    if (readFileSync(join(root, path), 'utf8') === text) continue;
    console.log(`${path} is outdated: npm run api`);
    process.exitCode = 1;
  }
}

/** The flag `wx` refuses to replace the file of a release. */
function freeze(file) {
  writeFileSync(file, `${JSON.stringify(publicTypes()).replaceAll('},{"', '},\n{"')}\n`, {
    flag: 'wx',
  });
}

function check() {
  const folder = join(root, 'test/released');
  const known = new Set(readFileSync(join(folder, 'known-breaks.txt'), 'utf8').split('\n'));
  const today = publicTypes();
  // The folder of a release is named after its commit.
  const releases = readdirSync(folder).filter((name) => /^[\da-f]{7,}$/.test(name));
  for (const name of releases) {
    const released = JSON.parse(readFileSync(join(folder, name, 'types.json'), 'utf8'));
    for (const line of breaks(released, today).map((one) => `${name} ${one}`)) {
      if (known.has(line)) continue;
      console.log(line);
      process.exitCode = 1;
    }
  }
  if (process.exitCode) console.error('These changes break programs: see test/released/README.md.');
}

const { values } = parseArgs({
  options: { check: { type: 'boolean' }, pages: { type: 'boolean' }, freeze: { type: 'string' } },
});
if (values.freeze !== undefined) freeze(values.freeze);
else {
  check();
  if (!values.check) writePages();
  else if (values.pages) checkPages();
}
