/** Files are read as their own tools read them. test/outside has the comparison with Compose. */
import { expect, test } from 'vitest';
import { readCompose, readStartCommand } from '../../sim/programs/compose/index.ts';
import { CASES } from './as-compose.ts';
import { linesOf, project, useProjects } from './project.ts';

useProjects();

test.each(CASES)('%s', (_name, files, env) => {
  const folder = project({ 'a.js': '', ...files });
  const { a } = readCompose('compose.yaml', folder).programs;
  expect([a?.env, linesOf(a?.launch?.steps, folder)]).toEqual([env, ['a.js']]);
});

test('a later volume replaces one with the same target', () => {
  const volume = (name: string) =>
    `services: { db: { image: postgres, volumes: ['./${name}:/docker-entrypoint-initdb.d'] } }`;
  const files = { 'a/1.sql': 'SELECT 1', 'b/2.sql': 'SELECT 2' };
  const folder = project({
    ...files,
    'compose.yaml': volume('a'),
    'compose.override.yml': volume('b'),
  });
  expect(readCompose('compose.yaml', folder).programs['db']?.options?.['init']).toMatchObject([
    { statements: [{ sql: 'SELECT 2' }] },
  ]);
});

test.each([
  ['{ "dependencies": { "dotenv": "1" } }', 'A=$2b', 'node a.js', 'node a.js'],
  ['{}', 'A=$2b', 'node --env-file=.env a.js', 'node --env-file=.env a.js'],
  ['{}', 'A=$2b', 'node a.js', 'dotenv --no-expand -- node a.js'],
  ['{}', 'A=${B}', 'node a.js', 'dotenv -- node a.js'],
])('.env is left to a loader that the service has: %s %s %s', (manifest, env, command, line) => {
  const folder = project({ 'package.json': manifest, '.env': env, 'a.js': '' });
  expect(readStartCommand(command, folder).line).toBe(line);
});

test('shell that is skipped is named', () => {
  const command = 'export $(vault env); trap bye TERM; node a.js';
  expect(readStartCommand(command, project({ 'a.js': '' })).notes).toEqual([
    '`export $(vault env)` is not run, so it sets no variable',
    '`trap` is not run',
  ]);
});
