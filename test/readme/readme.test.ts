/** The README gets a newcomer started, and leads to a manual that needs no checkout. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';

const root = join(import.meta.dirname, '../..');
const read = (page: string) => readFileSync(join(root, page), 'utf8');
const text = read('README.md');
const pages = readdirSync(join(root, 'docs'))
  .filter((name) => name.endsWith('.md'))
  .map((name) => `docs/${name}`);

describe('the README', () => {
  test('shows the two commands of a newcomer on its first screen', () => {
    const screen = text.split('\n').slice(0, 24).join('\n');
    expect(screen).toContain('npm install && npm run sim -- scenarios/split-brain.yaml');
    expect(screen).toContain('npm test');
  });

  test('shows on its first screen what Schism is', () => {
    const screen = text.split('\n').slice(0, 24).join('\n');
    expect(screen).toMatch(/deterministic simulator.*TypeScript.*fast-check.*five invariants/s);
    expect(screen).toMatch(/```\n\n```text\n.*✓ passed.*latency.*partitions.*Byzantine/s);
  });

  test('quotes the shrink that the manual shows', () => {
    const [, from, to] = /Shrunk (\d+) → (\d+) events/.exec(read('docs/search.md')) ?? [];
    expect(text).toContain(`from ${from} to ${to} events`);
  });

  test('leads to the first page of the manual', () => {
    expect(text).toContain('](docs/README.md)');
  });

  test('leads to a manual that needs no page beside the source', () => {
    const link = /\]\(\.\.\/(?:sim|protocols|invariants)\/[^)]*\.md/;
    expect(pages.filter((page) => link.test(read(page)))).toEqual([]);
  });

  test('is the only page for users that needs a checkout to call Schism', () => {
    const calls = pages.filter((page) => read(page).includes('npm run sim'));
    expect(calls).toEqual([]);
  });
});
