/** The changelog is for an upgrade: one short release, and one table for all that came before. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const MOST_WORDS = 1000;

const sections = readFileSync('CHANGELOG.md', 'utf8').split(/^## /m).slice(1);
const [release = '', ...others] = sections;

test('the release is short, and says what is new last', () => {
  expect(release).toMatch(/^\d+\.\d+\.\d+\n/);
  const headings = [...release.matchAll(/^### (.*)/gm)].map(([, heading]) => heading);
  expect(headings.join(', ')).toMatch(/^Results to repeat, (?:Action needed, )?New$/);
  const words = release.split(/\s+/).filter((word) => /\w/.test(word));
  expect(words.length).toBeLessThanOrEqual(MOST_WORDS);
});

test('older releases share one section', () => {
  const headings = others.map((text) => text.slice(0, text.indexOf('\n')));
  expect(headings).toContain('From an older release');
  expect(headings.filter((heading) => /^\d/.test(heading))).toEqual([]);
});
