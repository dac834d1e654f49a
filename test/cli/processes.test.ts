/**
 * A connection-based protocol from the command line: its faults in the story, and its bug found.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cli, temporaryFolder } from './harness.ts';
import { slow } from '../helpers/slow.ts';
import { withSlashes } from '../helpers/paths.ts';

const folder = temporaryFolder();
const source = `${process.cwd()}/test/helpers/lockd.ts`;
const names = 'protocol, invariants, defaultOptions';
writeFileSync(join(folder, 'lockd.ts'), `export { ${names} } from '${withSlashes(source)}';\n`);

function scenario(name: string, more: string): string {
  const path = join(folder, name);
  const own = `name: a lock over connections\nprotocol: ./lockd.ts\ncluster_config: { nodes: 3 }\n`;
  writeFileSync(path, `${own}seed: 1\n${more}`);
  return path;
}

test('the story shows kills, SIGTERM and restarts', async () => {
  const file = scenario(
    'faults.yaml',
    `duration: 2s
options: { idle: true }
faults:
  - { at: 100ms, kill: n1, for: 100ms }
  - { at: 300ms, stop: n2, for: 100ms }
  - { at: 500ms, stop: { nodes: n3, grace_ms: 50 } }
  - { at: 700ms, restart: n3 }
`,
  );
  const { code, out } = await cli(['run', file, '--no-trace']);
  expect(code).toBe(0);
  expect(out).toMatch(/100 ms {2}n1 is killed/);
  expect(out).toMatch(/200 ms {2}n1 restarts/);
  expect(out).toMatch(/300 ms {2}n2 receives SIGTERM/);
  expect(out).toMatch(/700 ms {2}n3 restarts/);
});

slow('a search finds the lost lock, and its trace and scenario reproduce it', async () => {
  const found = join(folder, 'found');
  const { code, out } = await cli(['search', scenario('search.yaml', ''), '--out', found]);
  expect(out).toContain('✗ lockd/one-holder: ');
  expect(code).toBe(1);
  expect((await cli(['replay', `${found}.msgpack`])).code).toBe(0);
  expect(readFileSync(`${found}.yaml`, 'utf8')).toMatch(/schedule:/);
  expect((await cli(['run', `${found}.yaml`, '--no-trace'])).code).toBe(0);
});

test('an exhaustive search says that it does not model ordered connections', async () => {
  const { code, err } = await cli(['search', scenario('all.yaml', ''), '--strategy', 'exhaustive']);
  expect(code).toBe(2);
  expect(err).toContain('exhaustive search does not model ordered connections');
});
