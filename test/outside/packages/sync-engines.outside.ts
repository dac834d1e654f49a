/** Ten libraries from npm, with seed 1. CI has socket.io, and ShareDB in the test of the guide. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { isSoak } from '../../helpers/amount.ts';
import { Journey } from '../install/journey.ts';
import { checkout, Project, tarball } from '../install/project.ts';

const INSTALL = 'npm install --legacy-peer-deps --ignore-scripts';
const FOLDER = join(checkout.folder, 'scenarios/sync-engines');

test('a search finds the event that socket.io delivers twice', async () => {
  const project = new Journey();
  cpSync(FOLDER, project.folder, { recursive: true });
  const { dependencies } = JSON.parse(project.read('package.json'));
  const packages = ['socket.io', 'socket.io-client'].map((name) => `${name}@${dependencies[name]}`);
  // Leaves out the other libraries.
  project.write('package.json', '{}');
  await project.installSchism();
  await project.run(`npm install ${packages.join(' ')}`);
  const search = 'npx --no schism search socket-io.yaml --seed 1 --runs 1000 --max-failures 1';
  expect(await project.run(search, 1)).toMatch(/recovered = true, repeated = \[\d/);
});

describe.runIf(isSoak)('sync engines', () => {
  const project = new Project();
  const search = (name: string, code: number) =>
    project.run(`npx --no schism search ${name}.yaml --seed 1 --runs 100 --max-failures 1`, code);

  beforeAll(async () => {
    cpSync(FOLDER, project.folder, { recursive: true });
    await project.run(`${INSTALL} "${tarball}"`);
  });

  test.each(['yjs', 'sharedb', 'hocuspocus'])('%s passes', async (name) => {
    expect(await search(name, 0)).toContain('no violation');
  });

  test.each([
    ['tinybase', 'does not arrive'],
    ['rxdb', 'does not arrive'],
    ['automerge', 'does not arrive'],
    ['pouchdb', 'FetchError: request to http://server:8080/notes/ failed'],
    ['logux', 'is a duplicate'],
    ['tldraw', 'stuck on a half-open connection'],
  ])('%s fails', async (name, text) => {
    expect(await search(name, 1)).toContain(text);
  });

  test.each([
    'tinybase',
    'rxdb',
    'automerge',
    'automerge/lost-edit',
    'hocuspocus',
    'socket-io',
    'pouchdb',
    'logux',
    'tldraw',
  ])('plain Node shows the bug of %s', async (name) => {
    expect(await project.run(`node repeat.js ${name}`, 1)).toContain('the bug showed');
  });

  test('the older Hocuspocus needs slow storage to fail', async () => {
    await project.run(`${INSTALL} @hocuspocus/server@3.2.4`);
    expect(await search('hocuspocus', 1)).toMatch(/workload\/replicas[^]*Needs slow_storage/);
  });
});
