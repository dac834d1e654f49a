/** "Test your service" is followed step by step, with the packed package. */
import { expect, test } from 'vitest';
import { amount } from '../../helpers/amount.ts';
import { expectExcerpt } from '../../helpers/shown.ts';
import { Journey } from '../install/journey.ts';
import { blocks, checkout, tarball } from '../install/project.ts';

const page = 'docs/test-your-service.md';
const project = new Journey();
const env = { SCHISM_SEED: '1' };

/** Applies the diff with this number to the file that the page names before it. */
function fix(number: number): void {
  const files = [...checkout.read(page).matchAll(/`(\S+)`:\n\n```diff/g)];
  const [file = '', diff = ''] = [files[number]?.[1], blocks(page, 'diff')[number]];
  const without = (sign: string) =>
    diff.replaceAll(new RegExp(`^[${sign}].*\n`, 'gm'), '').replaceAll(/^./gm, '');
  project.edit(file, without('+'), without('-'));
}

test('try prints what the guide shows, and writes a test that fails at once', async () => {
  const [unpack = ''] = /tar xzf [^`]+/.exec(checkout.read(page)) ?? [];
  await project.run(unpack.replace(/\/path\S+/, `"${tarball}"`));
  project.write('.env', 'DB_PASSWORD=correct-horse-42\n');
  const [install = '', command = ''] = blocks(page, 'sh')[0]?.split('\n') ?? [];
  await project.run(install);
  const printed = await project.run(`${command} --runs ${amount(14, 30)} --time 4m`, 1, env);
  expectExcerpt(page, blocks(page, 'text').join(''), printed);
  expect(printed + project.read('api.sim.test.ts')).not.toContain('correct-horse');
  const failed = await project.run('npx --no vitest run api.sim', 1);
  expect(failed).toMatch(/no-exit[^]*Found in run 1\b[^]*graceful-shutdown/);
});

test('the first two fixes leave only the race', async () => {
  fix(0);
  fix(1);
  expect(await project.run('npx --no vitest run api.sim', 1)).toContain('1 failed | 3 passed');
});

test('the rule finds the race, and passes after the last two fixes', async () => {
  project.write('users.sim.test.ts', blocks(page, 'ts')[0] ?? '');
  project.shorten('users.sim.test.ts', 6);
  expect(await project.run('npx --no vitest run users.sim', 1, env)).toMatch(
    /✗ finally\/passes[^]*insert\s+into\s+users/,
  );
  fix(2);
  fix(3);
  expect(await project.run('npx --no vitest run users.sim', 0, env)).toContain('1 passed');
});
