/** The style guide as a test: the rules a machine can check, over every file of the project. */
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { checkRooms } from './tidy/rooms.ts';
import { check } from './tidy/rules.ts';
import { read } from './tidy/source.ts';

const root = fileURLToPath(new URL('..', import.meta.url));
const folders = ['sim', 'protocols', 'invariants', 'test', 'lint', 'scripts', 'types'];

const files = folders
  .filter((folder) => existsSync(`${root}${folder}`))
  .flatMap((folder) =>
    readdirSync(`${root}${folder}`, { recursive: true, encoding: 'utf8' }).map(
      (path) => `${folder}/${path.replaceAll('\\', '/')}`,
    ),
  )
  .filter((path) => /\.(?:tsx?|mjs)$/.test(path))
  // A user's project, written as users write.
  .filter((path) => !/^test\/outside\/\w+\/project\//.test(path))
  .toSorted((a, b) => (a < b ? -1 : 1))
  .map((path) => read({ path, text: readFileSync(`${root}${path}`, 'utf8') }));

test('every file keeps the rules of the style guide', () => {
  const findings = [...files.flatMap(check), ...checkRooms(files)];
  expect(findings.map(({ path, line, message }) => `${path}:${line} ${message}`)).toEqual([]);
});
