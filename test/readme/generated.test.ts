/** The generated pages are current. The outside tier checks those that `npm run api` writes. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { generatedPages } from '../../scripts/reference/pages.ts';

const sections = (page: string): string[] =>
  readFileSync(`docs/generated/${page}.md`, 'utf8').split(/^## /m).slice(1);

test.each(generatedPages)('$path is current (else: npm run generate)', async ({ path, text }) => {
  expect(readFileSync(path, 'utf8')).toBe(await text());
});

test('every command with --json has its fields listed', () => {
  const firstWord = (section: string) => section.split(/\s/)[0];
  const withJson = sections('flags').filter((section) => /^ +--json /m.test(section));
  expect(withJson.map(firstWord)).toContain('search');
  expect(sections('json').map(firstWord)).toEqual(expect.arrayContaining(withJson.map(firstWord)));
});
