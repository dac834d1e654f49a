/** The pages of the site, without building it. */
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { pagesOf, sidebarOf } from '../../scripts/site/pages.ts';
import { withSlashes } from '../helpers/paths.ts';

test('a protocol that no page names is in the site, with its README or a list of its files', () => {
  const root = mkdtempSync(join(tmpdir(), 'schism-site-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [path, text] of Object.entries({
    'README.md': '[Protocols](docs/scenarios.md)\n',
    'docs/scenarios.md': '# Protocols\n',
    'protocols/ping/README.md': '# Ping\n',
    'protocols/pong/entry.ts': '',
  })) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  const pages = pagesOf(root);
  expect(pages.get('docs/scenarios.md')).toContain('[ping](/protocols/ping/index.md)');
  expect(pages.get('protocols/ping/index.md')).toBe('# Ping\n');
  expect(pages.get('protocols/pong/index.md')).toContain('[entry.ts]');
});

test('the site describes the regression traces and has their files', () => {
  const pages = pagesOf('.');
  expect(pages.get('traces/index.md')).toMatch(/dup-vote-count.*election-safety.*akka-raft#45/);
  expect(pages.has('public/traces/raft/dup-vote-count.msgpack')).toBe(true);
});

test('the sidebar has its parts, and every page of the manual once', () => {
  const parts = sidebarOf('.');
  const listed = parts.flatMap(({ items }) => items.map(({ link }) => `${link.slice(1)}.md`));
  const pages = readdirSync('docs', { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md') && name !== 'README.md')
    .map((name) => `docs/${withSlashes(name)}`);
  expect(parts.map(({ text }) => text)).toEqual([
    'Start',
    'Guides',
    'Concepts',
    'Reference',
    'Tables',
    'Project',
  ]);
  expect(new Set(listed)).toEqual(new Set([...pages, 'CHANGELOG.md', 'CONTRIBUTING.md']));
  expect(listed).toHaveLength(new Set(listed).size);
});
