/** Commands, Compose services and host names in a simulation. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect } from 'vitest';
import { simulate } from '../../sim/index.ts';
import { redis } from '../../sim/programs/stand-ins/index.ts';
import { openStore } from '../../sim/report/viewer/index.ts';
import { foreignCode } from '../../sim/load/registry/index.ts';
import { cli } from '../cli/harness.ts';
import { failureOf } from '../simulate/phases/project.ts';
import { project, useProjects } from './project.ts';
import { slow } from '../helpers/slow.ts';

useProjects();

const once = { seed: 1, runs: 1, time: '60s', duration: '5s', faults: [] } as const;
const IMPORTS = `import fs from 'node:fs'; import net from 'node:net';
import { observe } from 'schism/observe'; const stay = () => setInterval(() => {}, 1000);`;
const PING = `const ping = (port, host) => new Promise((done) => net.connect(port, host)
  .on('error', (error) => done(error.code)).on('data', (data) => done(String(data).trim()))
  .write('PING\\r\\n'));`;

slow('the processes of a command run in a row on one disk, after their preloads', async () => {
  const cwd = project({
    'package.json': JSON.stringify({
      scripts: {
        start: 'node fail.mjs; node a.mjs && cd sub && V=2 node --import ../p.mjs b.mjs x',
      },
    }),
    'fail.mjs': 'throw new Error("ignored")',
    'a.mjs': `${IMPORTS} fs.writeFileSync('sub/made', process.env.V); process.exit(0);`,
    'p.mjs': 'await new Promise((done) => setTimeout(done, 50)); globalThis.early = "p";',
    'sub/b.mjs': `${IMPORTS} stay(); const { env, argv, cwd } = process;
      observe({ seen: [fs.readFileSync('made'), env.V, argv[2], cwd(), early].join() });`,
  });
  const { runs } = await simulate({
    ...once,
    programs: { api: { run: 'npm start', cwd, env: { V: 1 } } },
    eventually: { ok: ({ api }) => api[0]?.['seen'] === '1,2,x,/app/sub,p' },
  });
  expect(runs).toBe(1);
  const programs = { api: { run: 'node fail.mjs && node a.mjs', cwd } };
  expect(await failureOf(simulate({ ...once, programs }))).toContain('Error: ignored');
});

slow('aliases, the shared name of replicas, and ports on localhost', async () => {
  const folder = project({
    'web.mjs': `${IMPORTS} import os from 'node:os';
      net.createServer((socket) => socket.on('error', () => {}).end(os.hostname())).listen(80);`,
    'api.mjs': `${IMPORTS} ${PING} stay(); await new Promise((done) => setTimeout(done, 100));
      net.createServer((socket) => socket.on('error', () => {}).end('own')).listen(7000);
      const targets = [[6379, 'localhost'], [7001, '127.0.0.1'], [6379, 'my_cache.LOCAL'],
        [7000, 'localhost'], [1, 'localhost']];
      const answers = await Promise.all(targets.map((target) => ping(...target)));
      const web = await Promise.all(Array.from({ length: 12 }, () => ping(80, 'web.shop')));
      observe({ seen: [...answers, ...[...new Set(web)].sort()].join() });`,
  });
  const hosts = ['my_cache.local', 'localhost', 'localhost:7001', 'localhost:7000'];
  const expected = '+PONG,+PONG,+PONG,own,ECONNREFUSED,Web.Shop-1,Web.Shop-2';
  const { runs } = await simulate({
    ...once,
    machine: 'mild',
    programs: {
      cache: { run: redis(), hosts },
      'Web.Shop': { run: join(folder, 'web.mjs'), count: 2 },
      api: { run: join(folder, 'api.mjs') },
    },
    eventually: { ok: ({ api }) => api[0]?.['seen'] === expected || String(api[0]?.['seen']) },
  });
  expect(runs).toBe(1);
});

slow('a container has its working directory, volumes, configs and secrets', async () => {
  const folder = project({
    'compose.yaml': `services:
  api:
    build: api
    secrets: [password]
    volumes: ['state:/var/lib/api', './api/prod.json:/etc/api.json', './api/seed:/data']
secrets: { password: { file: ./password.txt } }`,
    'password.txt': 'hunter33',
    'api/package.json': '{}',
    'api/prod.json': 'prod',
    'api/seed/a': 'seed',
    'api/Dockerfile': `FROM node
WORKDIR /usr/src/api
COPY . .
RUN mkdir -p uploads seed && chown node uploads
VOLUME /cache
CMD node api.cjs`,
    'api/api.cjs': `const fs = require('fs');
      for (const one of ['/var/lib/api', 'uploads', '/cache']) fs.writeFileSync(one + '/x', '');
      const paths = ['/etc/api.json', '/data/a', '/usr/src/api/seed/a', '/run/secrets/password'];
      throw new Error(paths.map((path) => fs.readFileSync(path)).join());`,
  });
  const text = await failureOf(simulate({ ...once, compose: join(folder, 'compose.yaml') }));
  expect(text).toContain('Error: prod,seed,seed,***');
});

slow('an installed application may probe for a native add-on in its entry file', async () => {
  const cwd = project({
    'node_modules/fast/index.js': "module.exports = require('./fast.node');",
    'node_modules/fast/fast.node': '',
    'node_modules/app/optional.js': "try { require('fast'); } catch { setInterval(Date, 1000); }",
    'node_modules/app/required.js': "require('fast');",
  });
  const run = (name: string) =>
    failureOf(
      simulate({ ...once, programs: { app: { run: `node node_modules/app/${name}`, cwd } } }),
    );
  expect(await run('optional')).toBe('it passed');
  expect(await run('required')).toMatch(/^inconclusive: .*fast is a native add-on/);
});

slow('a program loads the CommonJS and JSON files that it has written', async () => {
  const cwd = project({
    'default.js': "module.exports = require('node:path').basename(__filename) + require('./n');",
    'api.js': `const fs = require('fs');
      fs.copyFileSync('default.js', '/data/settings.js');
      fs.writeFileSync('/data/n.json', '7');
      fs.writeFileSync('/data/modern.js', 'export default 1;');
      throw new Error(require('/data/' + process.argv[2]));`,
  });
  const run = (name: string) =>
    failureOf(simulate({ ...once, programs: { api: { run: `node api.js ${name}`, cwd } } }));
  expect(await run('settings')).toContain('Error: settings.js7');
  expect(await run('modern')).toMatch(/^inconclusive: .*must be CommonJS or JSON/);
});

const SECRETS = ['sk_live_4eC39Hq', 'hunter22'];
const shop = () =>
  project({
    'compose.yaml': `services:
  cache: { image: redis, command: 'redis-server --requirepass \${PASSWORD}', ports: ['6379:6379'] }
  api:
    build: .
    command: node api.mjs \${API_KEY}
    environment: ['URL=redis://:\${PASSWORD}@cache']
    depends_on: [cache]`,
    '.env': `API_KEY=${SECRETS[0]}\nPASSWORD=${SECRETS[1]}`,
    Dockerfile: 'FROM node\nCOPY . .',
    'api.mjs': `${IMPORTS} ${PING}
      const answers = [await ping(6379, 'cache'), await ping(6379, 'localhost')];
      console.log(process.env.URL, new URL(process.env.URL).password);
      throw new Error(answers.map((one) => one.slice(0, 7)) + ' ' + process.argv[2]);`,
    'scenario.yaml': 'compose: ./compose.yaml\nprograms: { api: { count: 2 } }\nduration: 2s\n',
  });

slow('a failure replays, and its report, page and scenario have no secrets', async () => {
  const folder = shop();
  // The command's file is outside of this project, and the user has not run it yet.
  const foreign = await foreignCode('compose: ./compose.yaml', join(folder, 'scenario.yaml'));
  expect(foreign.join()).toContain('api.mjs');
  const message = await failureOf(simulate({ ...once, compose: join(folder, 'compose.yaml') }));
  // A container does not reach published ports on its own localhost.
  expect(message).toContain('-NOAUTH,ECONNRE ***');
  const trace = /\S+\.msgpack/.exec(message)?.[0] ?? '';
  const [scenario = '', page = ''] = ['yaml', 'html'].map((to) => trace.replace(/msgpack$/, to));
  const html = readFileSync(page, 'utf8');
  const embedded = gunzipSync(Buffer.from(/"data":"([^"]+)"/.exec(html)?.[1] ?? '', 'base64'));
  expect(openStore(embedded, true).store?.count).toBe(openStore(readFileSync(trace)).store?.count);
  const files = [scenario, trace].map((path) => readFileSync(path, 'utf8'));
  const shared = [message, html, embedded.toString(), ...files].join();
  expect(SECRETS.filter((secret) => shared.includes(secret))).toEqual([]);
  expect(embedded.toString()).toContain('redis://:***@cache ***');
  expect((await cli(['run', scenario, '--no-trace', '--no-html'])).out).toContain('-NOAUTH');
  expect(await cli(['replay', trace], { isWary: true })).toMatchObject({ code: 0 });
});

slow('a scenario file names a Compose file, and changes one of its services', async () => {
  const { code, out } = await cli([
    'run',
    join(shop(), 'scenario.yaml'),
    '--no-trace',
    '--no-html',
  ]);
  expect([code, out]).toEqual([1, expect.stringMatching(/api-[12] .*-NOAUTH/)]);
});

slow('a service that needs an unsupported server is inconclusive', async () => {
  const folder = project({
    'compose.yaml': 'services: { a: { image: redis, depends_on: [db] }, db: { image: rabbitmq } }',
  });
  const message = await failureOf(simulate({ compose: join(folder, 'compose.yaml') }));
  expect(message).toMatch(/^inconclusive: .*a depends on db, and RabbitMQ is not supported/);
});
