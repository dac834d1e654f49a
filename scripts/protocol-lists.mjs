// Finds the protocols by their files, and writes the lists through which code imports them.

import { execSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const protocols = join(import.meta.dirname, '../protocols');

/** Regenerates the derived files if a protocol or a panel has been added or removed. */
export function noticeProtocols() {
  const isCurrent = lists().every(
    ({ path, text }) =>
      existsSync(path) && readFileSync(path, 'utf8').replaceAll('\r', '') === text,
  );
  if (!isCurrent)
    execSync('npm run --silent generate', { cwd: protocols, stdio: ['ignore', 2, 2] });
}

/** @param {string} [mark] a suffix that marks the lists as out of date */
export function writeProtocolLists(mark = '') {
  for (const { path, text } of lists()) writeFileSync(path, text + mark);
}

function lists() {
  const files = readdirSync(protocols, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => !path.startsWith('common/'))
    .toSorted();
  return Object.entries({ entries: 'entry', panels: 'panel' }).map(([list, kind]) => {
    const path = join(protocols, `${list}.generated.ts`);
    const text = listOf(
      kind,
      files.filter((file) => file.endsWith(`/${kind}.ts`)),
    );
    return { path, text };
  });
}

/**
 * @param {string} kind
 * @param {string[]} files
 */
function listOf(kind, files) {
  const names = files.map((file) => `_${file.replace(/\/\w+\.ts$/, '').replaceAll(/\W/g, '_')}`);
  return `/** Every ${kind}.ts below this folder. Written by \`npm run generate\`; do not edit. */
${files.map((file, i) => `import * as ${names[i]} from './${file}';`).join('\n')}

export const ${kind}Modules = [
${names.map((name) => `  ${name},`).join('\n')}
];
`;
}
