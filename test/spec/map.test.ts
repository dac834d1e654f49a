/** Everything that map.md refers to exists. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const folder = import.meta.dirname;
const page = readFileSync(join(folder, 'map.md'), 'utf8');

/** Each link, with the test names that follow it up to the next link. */
const places = [...page.matchAll(/\]\(([^)]+)\)([^[\n]*)/g)].map(([, path = '', behind = '']) => ({
  file: join(folder, path),
  names: [...behind.matchAll(/"([^"]+)"/g)].map(([, name = '']) => name),
}));

test('every place that it names is there', () => {
  expect(places.length).toBeGreaterThan(40);
  expect(places.map(({ file }) => file).filter((file) => !existsSync(file))).toEqual([]);
});

test('every test that it names is in its file', () => {
  const missing = places.flatMap(({ file, names }) => {
    const text = readFileSync(file, 'utf8');
    return names.filter((name) => !text.includes(name));
  });
  expect(missing).toEqual([]);
});
