/**
 * "Test your own service" is followed to the letter, with the packed package in an empty folder.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';

const root = join(import.meta.dirname, '../../..');
const folder = mkdtempSync(join(tmpdir(), 'schism-guide-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const guide = readFileSync(join(root, 'docs/test-your-service.md'), 'utf8');
const commands = (/(?<=```sh\n)[\s\S]*?(?=```)/.exec(guide)?.[0] ?? '').trim().split('\n');

/** A machine under load may need more than the four seconds that a test has. */
const env = { ...process.env, SCHISM_SEED: '1', SCHISM_TIME: '60s' };
function said(command: string, cwd = folder) {
  const { stdout, stderr, status } = spawnSync(command, {
    cwd,
    env,
    shell: true,
    encoding: 'utf8',
  });
  return { text: stdout + stderr, status };
}

test('its commands lead from an empty folder to a found fault and its replay', () => {
  expect(said(`npm pack --pack-destination ${folder}`, root).status).toBe(0);
  const [name = ''] = readdirSync(folder).filter((file) => file.endsWith('.tgz'));
  expect(commands).toHaveLength(3);
  const [install = '', init = '', run = ''] = commands;
  expect(said('npm init -y').status).toBe(0);
  const installed = said(install.replace('/path/to/schism-0.1.0.tgz', `./${name}`));
  expect(installed.status, installed.text).toBe(0);
  expect(said(init).text).toContain('npx --no vitest run shop');
  const failed = said(`${run} --testTimeout 100000`);
  expect(failed.status).toBe(1);
  expect(failed.text).toContain('each order is charged once');
  const [replay = ''] = /npx --no schism replay \S+/.exec(failed.text) ?? [];
  expect(said(replay).text).toContain('the same run');
});

test('the same test runs with the runner of Node', () => {
  const file = join(folder, 'shop/shop.test.ts');
  const text = readFileSync(file, 'utf8').replace("from 'vitest'", "from 'node:test'");
  writeFileSync(join(folder, 'shop/node.test.mts'), text);
  expect(said('npm install --save-dev tsx').status).toBe(0);
  const failed = said('node --import tsx --test shop/node.test.mts');
  expect(failed.status).toBe(1);
  expect(failed.text).toContain('each order is charged once');
});
