// `npm run api`: writes the names in docs/api.md, and the promised types (test/released/types.txt).
// With --print it writes nothing and prints the current types.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { publicNames, root } from './public-names.mjs';

const names = publicNames();
const types = names.flatMap(({ path, facts }) => facts.map((fact) => `${path} ${fact}\n`)).join('');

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
  const values = at(path).filter(({ kind }) => kind !== 'type');
  return `${list(values)}.\n\nTypes: ${list(at(path).filter(({ kind }) => kind === 'type'))}.`;
}

if (process.argv.includes('--print')) process.stdout.write(types);
else {
  const page = join(root, 'docs/api.md');
  const text = readFileSync(page, 'utf8').replaceAll(
    /^(## `(.*)`\n[^]*?\n### Names\n)[^]*?(?=^## |(?![^]))/gm,
    (_all, head, path) => `${head}\n${namesOf(path)}\n\n`,
  );
  writeFileSync(page, text);
  writeFileSync(join(root, 'test/released/types.txt'), types);
}
