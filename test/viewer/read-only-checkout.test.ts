/** Pages work from a checkout that another user has installed. */
import { spawnSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect } from 'vitest';
import { temporaryFolder } from '../cli/harness.ts';
import { needsSymlinks } from '../helpers/needs.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const checkout = join(folder, 'checkout');
const PAGES = join('sim/report/viewer/bundle');
const PARTS = 'sim protocols invariants scripts package.json tsconfig.json tsconfig.base.json';

function schism(...args: string[]): { status: number | null; stderr: string } {
  const env = { ...process.env, TMPDIR: folder };
  const main = join(checkout, 'scripts/sim.mjs');
  return spawnSync(process.execPath, [main, ...args], { cwd: folder, env, encoding: 'utf8' });
}

slow('a failure and `view` get a page, although the checkout cannot take it', () => {
  needsSymlinks();
  const filter = (path: string): boolean => !path.endsWith(PAGES) && !path.endsWith('node_modules');
  for (const part of PARTS.split(' '))
    cpSync(part, join(checkout, part), { recursive: true, filter });
  symlinkSync(resolve('node_modules'), join(checkout, 'node_modules'));
  // Permissions would not stop root, but a file in place of the folder does.
  writeFileSync(join(checkout, PAGES), '');

  const text = readFileSync('scenarios/raft/figure-8.yaml', 'utf8');
  writeFileSync(join(folder, 'bug.yaml'), text.replace(/^expect:.*(?:\n .*)*/m, ''));
  expect(schism('bug.yaml', '--seed', '1')).toMatchObject({ status: 1 });
  const viewed = schism('view', 'out/bug-1.msgpack', '--html', 'view.html');
  expect(viewed, 'the build of the page is silent').toMatchObject({ status: 0, stderr: '' });
  for (const page of ['out/bug-1.html', 'view.html']) {
    expect(readFileSync(join(folder, page), 'utf8').includes('bug-1.msgpack')).toBe(true);
  }
  expect(readdirSync(folder).filter((name) => name.startsWith('schism-pages-'))).toEqual([]);
});
