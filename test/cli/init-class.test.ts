/** `init --class` writes two examples. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { cli, temporaryFolder } from './harness.ts';
import { slow } from '../helpers/slow.ts';

const project = temporaryFolder();

slow.each([
  ['election', 'election'],
  ['consensus', 'raft'],
])('init --class writes %s/', async (folder, name) => {
  await cli(['init', project, '--class']);
  const files = [`${name}.ts`, `${name}.test.ts`, `${name}.yaml`, 'node.ts', 'tsconfig.json'];
  expect(readdirSync(join(project, folder))).toEqual(expect.arrayContaining(files));
  expect(manifest.files).toContain(`test/examples/${folder}`);
});

slow('a workflow runs both tests, unless --no-ci is given', async () => {
  const workflow = '.github/workflows/properties.yml';
  await cli(['init', project, '--class']);
  expect(readFileSync(join(project, workflow), 'utf8')).toContain('vitest run consensus election');
  await cli(['init', join(project, 'bare'), '--class', '--no-ci']);
  expect(existsSync(join(project, 'bare', workflow))).toBe(false);
});

slow('the election passes a strict search', async () => {
  await cli(['init', project, '--class']);
  const file = join(project, 'election/election.yaml');
  const flags = ['--seed', '1', '--runs', '24', '--jobs', '1', '--strict'];
  const { code, out, err } = await cli(['search', file, ...flags]);
  expect(code, out + err).toBe(0);
});
