/** The generated pages are current. The outside tier checks those that `npm run api` writes. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { generatedPages } from '../../scripts/reference/pages.ts';
import { slow } from '../helpers/slow.ts';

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

/** An id in a field or a constant. Of `service/${name}`, it matches the part before the name. */
const ID = /(?:\bid:|\bid \?\?|\bconst (?:id|[A-Z_]+) =) ['`]([a-z-]+\/[a-z\d-]*)(?:'|\$\{)/g;
const MODULE_OR_MEDIA_TYPE = /^(?:schism|application|text)\//;

function idsBelow(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts'))
    .flatMap((path) => [...readFileSync(`${folder}/${path}`, 'utf8').matchAll(ID)])
    .map(([, id = '']) => id)
    .filter((id) => !MODULE_OR_MEDIA_TYPE.test(id));
}

slow('every check in the source is listed (else: scripts/reference/checks.ts)', () => {
  const text = ['checks', 'names'].flatMap(sections).join('\n');
  const rows = [...text.matchAll(/^(?:\| )?`?(([a-z-]+\/)[\w-]+)/gm)];
  const listed = new Set(rows.flatMap(([, id, family]) => [id, family]));
  const ids = ['sim', 'invariants', 'protocols'].flatMap(idsBelow);
  expect(ids).toEqual(expect.arrayContaining(['servers/no-crash', 'finally/passes', 'service/']));
  expect(ids.filter((id) => !listed.has(id))).toEqual([]);
});
