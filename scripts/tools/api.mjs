// `npm run api`: writes the names in docs/exports.md, and fails if a released type has changed.
// --check only compares the types. --freeze FILE stores the types of a new release.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { breaks } from './breaks.mjs';
import { publicNames, publicTypes, root } from './public-names.mjs';

const names = publicNames();

const table = (head, rows) =>
  [head, head.map(() => '-'), ...rows]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n');
const at = (path) => names.filter((one) => one.path === path);
const list = (some) => some.map(({ name }) => `\`${name}\``).join(', ');

function namesOf(path) {
  if (path.endsWith('*')) {
    const paths = [...new Set(names.map((one) => one.path))].filter((one) =>
      one.startsWith(path.slice(0, -1)),
    );
    return table(
      ['import', 'names'],
      paths.map((one) => [`\`${one}\``, list(at(one))]),
    );
  }
  const values = at(path).filter(({ isValue }) => isValue);
  return `${list(values)}.\n\nTypes: ${list(at(path).filter(({ isValue }) => !isValue))}.`;
}

function writeNames() {
  const page = join(root, 'docs/exports.md');
  const text = readFileSync(page, 'utf8').replaceAll(
    /^(## `(.*)`\n[^]*?\n### Names\n)[^]*?(?=^## |(?![^]))/gm,
    (_all, head, path) => `${head}\n${namesOf(path)}\n\n`,
  );
  writeFileSync(page, text);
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
  const releases = readdirSync(folder, { withFileTypes: true }).filter((one) => one.isDirectory());
  for (const { name } of releases) {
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
  options: { check: { type: 'boolean' }, freeze: { type: 'string' } },
});
if (values.freeze !== undefined) freeze(values.freeze);
else {
  if (!values.check) writeNames();
  check();
}
