/** A Compose service in another language runs the executable that the user names for it. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fillPrograms, readCompose, resolvePrograms } from '../../sim/programs/compose/index.ts';
import { programs as schema } from '../../sim/scenario/index.ts';
import { project, useProjects } from './project.ts';
import { withSlashes } from '../helpers/paths.ts';

useProjects();

const config = { file: 'compose.yaml', executables: { api: './bin/api' } };
const DOCKERFILE =
  'FROM golang\nWORKDIR /srv\nCOPY api.toml /etc/api.toml\nCOPY . .\nCMD ["./api"]';

function stepOf(service: string, change = {}) {
  const folder = project({
    'bin/api': '',
    'api.toml': '',
    Dockerfile: DOCKERFILE,
    'compose.yaml': `services:\n  api: { environment: { PORT: 80 }, ${service} }`,
  });
  const { programs } = fillPrograms(config, { api: change }, folder);
  const [step] = resolvePrograms(schema.parse(programs), config, folder).steps.get('api') ?? [];
  expect(step).toMatchObject({ file: join(folder, 'bin/api'), env: { PORT: '80' } });
  return withSlashes([step?.cwd, ...(step?.args ?? [])].join(' ').replaceAll(folder, '.'));
}

test.each([
  ['build: .', '.'],
  ['build: ., command: /srv/server --config=/etc/api.toml /data', '. --config=./api.toml /data'],
  [`build: ., command: "sh -c 'exec server -p $$PORT'"`, '. -p 80'],
  ['build: ., entrypoint: tini -- server, command: serve', '. serve'],
  ['image: acme/api, command: serve -v', './bin serve -v'],
  ['image: acme/api, command: api -v', './bin -v'],
  ['image: redis, command: --save 1', './bin --save 1'],
])('%s', (service, expected) => {
  expect(stepOf(service)).toBe(expected);
});

test('a shell script needs the arguments to be given', () => {
  const service = `build: ., command: "sh -c 'migrate && server'"`;
  expect(() => stepOf(service)).toThrow(/compose.yaml:2: the command is a shell script: give the/);
  expect(stepOf(service, { args: ['-v'] })).toBe('. -v');
});

test('an unknown service and a missing file are listed together', () => {
  const folder = project({ 'compose.yaml': 'services: { apy: { image: acme/api } }' });
  expect(() => readCompose(config, folder)).toThrow(
    /executables.api: there is no service "api".*apy.*\n.*there is no file .*bin\/api: build it/,
  );
});
