/** Since 0.13.0, a release in the changelog is short, and begins with what an upgrade needs. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const MOST_WORDS = 1000;

const [recent = ''] = readFileSync('CHANGELOG.md', 'utf8').split('\n## 0.12.0\n');
const releases = recent
  .split(/^## /m)
  .slice(1)
  .map((text) => ({ name: text.split('\n')[0], text }));

test.each(releases)('$name is short, and says what is new last', ({ text }) => {
  const headings = [...text.matchAll(/^### (.*)/gm)].map(([, heading]) => heading);
  expect(headings.join(', ')).toMatch(/^Results to repeat, (?:Action needed, )?New$/);
  const words = text.split(/\s+/).filter((word) => /\w/.test(word));
  expect(words.length).toBeLessThanOrEqual(MOST_WORDS);
});
