/** A service starts as its repository starts it. */
import { expect, test } from 'vitest';
import {
  ComposeError,
  fillPrograms,
  readCompose,
  resolvePrograms,
} from '../../sim/programs/compose/index.ts';
import { programs } from '../../sim/scenario/index.ts';
import { linesOf, project, useProjects, type Files } from './project.ts';

useProjects();

const Dockerfile = 'FROM node\nWORKDIR /srv\nCOPY . .\nCMD node api.js';
const manifest = '{ "name": "@acme/shop", "scripts": { "start": "node b.js" } }';

function read(services: string, files: Files = { Dockerfile }, changed = {}) {
  const sources = { 'api.js': '', 'b.js': '', 'migrate.js': '', 'package.json': manifest };
  const folder = project({ ...sources, 'compose.yaml': `services: { ${services} }`, ...files });
  const filled = fillPrograms('compose.yaml', changed, folder);
  const resolved = resolvePrograms(programs.parse(filled.programs), 'compose.yaml', folder);
  return { ...resolved, ...filled.compose, lines: linesOf(resolved.steps.get('a'), folder) };
}

test("the project's own image is its folder, with the variables of the service", () => {
  const service = 'a: { image: "example.com/acme/shop-server:2", environment: [A=1] }';
  expect(read(service)).toMatchObject({ lines: ['api.js'], programs: { a: { env: { A: '1' } } } });
  expect(read(service, {}).lines).toEqual(['b.js']);
  expect(read(service, { Dockerfile }, { app: { run: 'npm start' } }).lines).toEqual([]);
  expect(read('a: { image: acme/other }').lines).toEqual([]);
});

test.each([
  ['COPY . .', 'COPY --chown=node:node --from=0 /b/apps/api /srv/'],
  ['COPY . .\nRUN pnpm deploy --filter=api --prod /prod', 'COPY --from=0 /prod /srv'],
  ['COPY . .\nRUN turbo prune api --docker', 'COPY --from=0 /b/out/full /srv\nWORKDIR apps/api'],
])('files are followed through stages: %j, %j', (first, last) => {
  const { lines } = read('a: { build: . }', {
    Dockerfile: [
      'FROM node\nWORKDIR /b',
      first,
      'FROM node\nWORKDIR /srv',
      last,
      'CMD node main.js',
    ].join('\n'),
    'apps/api/package.json': '{ "name": "@acme/api" }',
    'apps/api/main.js': '',
  });
  expect(lines).toEqual(['apps/api/main.js']);
});

test.each([
  ['', '', undefined],
  ['STOPSIGNAL SIGINT', '', 'SIGINT'],
  ['STOPSIGNAL SIGINT', 'stop_signal: quit', 'SIGQUIT'],
  ['', 'command: pm2-runtime api.js', 'SIGINT'],
])('the stop signal of %j and %j', (line, key, signal) => {
  const { stopSignals } = read(`a: { build: ., ${key} }`, { Dockerfile: `${Dockerfile}\n${line}` });
  expect(stopSignals?.get('a')).toBe(signal);
});

test.each([
  ['node migrate.js', 'exit'],
  ['sh -c "node migrate.js && node api.js"', undefined],
])('%s is ready at %s', (command, ready) => {
  expect(read(`a: { build: ., command: '${command}' }`).programs['a']?.outline.ready).toBe(ready);
});

test.each(['/store --single-node', 'node /opt/store.js'])(
  'a foreign image with %s is left out',
  (command) => {
    const store = `s: { image: store, volumes: ['./b.js:/etc/b'], command: ${command} }`;
    expect(read(`a: { build: . }, ${store}`)).toMatchObject({ leftOut: [{ name: 's' }] });
  },
);

test('of the services that cannot run, only those that nothing needs are dispensable', () => {
  const broken = '{ build: ., command: node gone.js }';
  const lost = broken.replace('gone', 'lost');
  const services = `services: { a: { build: ., depends_on: [b] }, b: ${broken}, c: ${lost} }`;
  const folder = project({ Dockerfile, 'api.js': '', 'compose.yaml': services });
  const dispensable = new Map([['c', expect.stringContaining('lost.js')]]);
  expect(() => readCompose('compose.yaml', folder)).toThrow(ComposeError);
  expect(() => readCompose('compose.yaml', folder)).toThrow(
    expect.objectContaining({ dispensable }),
  );
});

test('PM2 starts the script of its ecosystem file, and restarts it', () => {
  const withApp = (app: string) =>
    read('a: { build: ., command: pm2 start e.config.js --no-daemon --env live }', {
      Dockerfile,
      'e.config.js': `module.exports = { apps : [${app}], // PM2's list\n};`,
    });
  const found = withApp("{ script: 'b.js', env: { A: 1, B: 1 }, env_live: { B: 'http://b' } }");
  expect(found).toMatchObject({ lines: ['b.js'], programs: { a: { outline: { restart: '1s' } } } });
  expect(found.steps.get('a')?.[0]?.env).toMatchObject({ A: '1', B: 'http://b' });
  expect(() => withApp('{ script: process.env.MAIN }')).toThrow('is not plain data');
  expect(() => withApp("{ script: 'b.js' }, { script: 'api.js' }")).toThrow('exactly one script');
});
