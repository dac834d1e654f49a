/** Plants a secret at every way in, and searches every file and output of every command for it. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { main, temporaryFolder } from './harness.ts';

const parent = temporaryFolder();

/** Each half of a secret has the mark, so that a cut one is found too. */
const MARK = 'Zq7X';
const secret = (way: string): string => `${MARK}-${way}-${MARK}`;

const APP = `const { readFileSync } = require('node:fs');
const { parseEnv } = require('node:util');
const { observe } = require('schism/observe');
const files = ['.env', '.env.local', 'config/app.env'];
const read = files.flatMap((file) => Object.values(parseEnv(readFileSync(file, 'utf8'))));
const { SECRET_KEY_ID, DB_PASS_PROD, SENTRY_DSN, DATABASE_URL } = process.env;
const all = [...read, SECRET_KEY_ID, DB_PASS_PROD, SENTRY_DSN, process.argv.at(-1)];
all.push(new URL(DATABASE_URL).password, process.env.STRIPE, process.env.PIN_PASSWORD);
all.push(require('./config.json').apiKey);
console.log('starting with', all.join(' '));
observe({ all, [all[0]]: true });
// One request has all secrets, because each event makes a shrink longer.
const basic = all.map((one, i) => ['x-auth-' + i, 'Basic ' + btoa('app:' + one)]);
const query = all.map((one) => 'token=' + one).join('&');
fetch('http://api/?' + query, { method: 'POST', headers: basic, body: all.join() }).catch(() => {});
require('node:net').connect(7, 'api').on('error', () => {}).end(all.join('\\n'));
setTimeout(() => observe({ all: [], last: all[1] }), 10);
setTimeout(() => {
  throw new Error('refused: ' + all.join(' '));
}, 120);`;

const API = `require('node:http').createServer((request, response) => {
  console.log(request.url);
  request.pipe(response);
}).listen(80);
require('node:net').createServer((socket) => socket.on('error', () => {}).resume()).listen(7);`;

const PROGRAMS = {
  'app.js': APP,
  'api.js': API,
  '.env': `API_TOKEN=${secret('dotenv')}\n`,
  '.env.local': `API_TOKEN=${secret('local')}\n`,
  'config/app.env': `WEBHOOK=${secret('nested')}\n`,
  'config.json': `{ "apiKey": "${secret('json')}" }`,
  'one.yaml': `programs:
  app:
    run: ./app.js
    args: [--password, ${secret('flag')}]
    env:
      SECRET_KEY_ID: ${secret('id')}
      DB_PASS_PROD: ${secret('prod')}
      SENTRY_DSN: ${secret('dsn')}
      STRIPE: ${secret('shell')}
      PIN_PASSWORD: ${MARK}!
      DATABASE_URL: postgres://app:${secret('url')}@db/app
  api: { run: ./api.js, env: { DB_PASS_PROD: ${secret('other')} } }
  cache: { run: redis, options: { password: ${secret('option')} } }
duration: 200ms
`,
};

const SERVICE = {
  'package.json': '{ "scripts": { "start": "node server.js" } }',
  'server.js': `require('node:http').createServer((request, response) => {
    let body = '';
    request.on('data', (part) => (body += part)).on('end', () => {
      const isKnown = request.headers['x-tenant']?.length === ${secret('header').length};
      if (!isKnown) return response.writeHead(401).end();
      console.log(request.url, body, request.headers);
      response.setHeader('content-type', 'application/json');
      setTimeout(() => response.end('{"token":"a-session"}'), 20);
    });
  }).listen(3000);`,
  'recorded.http': `POST /orders?access_token=${secret('query')}
content-type: application/json
x-session-id: ${secret('session')}

{"user":{"password":"${secret('field')}"}}
`,
};

/** With what it holds in Base64, which may be compressed. */
function hasMark(bytes: Buffer): boolean {
  const parts = bytes.toString('latin1').match(/(?<=Basic )[\w+/]+|[A-Za-z\d+/]{200,}/g) ?? [];
  const unpacked = parts
    .map((part) => Buffer.from(part, 'base64'))
    .map((one) => (one[0] === 0x1f && one[1] === 0x8b ? gunzipSync(one) : one));
  return bytes.includes(MARK) || unpacked.some(hasMark);
}

/** Each command is a process of its own, which knows only the secrets that it reads. */
function project(given: Readonly<Record<string, string>>) {
  const cwd = mkdtempSync(join(parent, 'project-'));
  const cache = mkdtempSync(join(parent, 'cache-'));
  const files = { 'package.json': '{}', ...given };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text);
  }
  const read = (name: string): Buffer => readFileSync(join(cwd, name));
  return {
    read,
    remove: (name: string) => rmSync(join(cwd, name)),
    cached: () => readdirSync(cache),
    schism: (line: string | readonly string[], code: number, more = {}): string => {
      const args = typeof line === 'string' ? line.split(' ') : line;
      const env = { ...process.env, XDG_CACHE_HOME: cache, STRIPE_KEY: secret('shell'), ...more };
      const ran = spawnSync(process.execPath, [...main, ...args], { cwd, env, encoding: 'utf8' });
      const output = ran.stdout + ran.stderr;
      expect.soft(ran.status, `${args.join(' ')}\n${output.slice(0, 3000)}`).toBe(code);
      expect.soft(hasMark(Buffer.from(output)), args.join(' ')).toBe(false);
      return output;
    },
    leaks: (): string[] =>
      readdirSync(cwd, { recursive: true, encoding: 'utf8' })
        .map((name) => name.replaceAll('\\', '/'))
        .filter((name) => !(name in files) && statSync(join(cwd, name)).isFile())
        .filter((name) => hasMark(read(name))),
  };
}

slow(
  'no file and no output has a secret of a scenario or an env file',
  { timeout: 400_000 },
  () => {
    const { schism, leaks, read, remove, cached } = project(PROGRAMS);
    schism('run one.yaml -s 1 -v --out run.msgpack --log log.jsonl --junit run.xml', 1);
    schism(
      'search one.yaml -s 1 -j1 --runs 20 --max-failures 1 ' +
        '--out t.msgpack --regressions kept --json',
      1,
    );
    schism('run one.yaml -s 1 -j2 --runs 2 --csv runs.csv --report runs.html', 1);
    schism('campaign start one.yaml -s 1 -j1 --runs 1 --store store --sarif s.json', 1);
    schism('campaign report --store store --junit campaign.xml', 1);
    for (const command of ['explain', 'trace info', 'view --html v.html', 'replay --prints'])
      schism(`${command} run.msgpack`, 0);
    for (const format of ['text', 'jsonl', 'mermaid', 'vitest'])
      schism(`trace export --format ${format} --out export.${format} t.msgpack`, 0);
    schism('shrink run.msgpack -j1', 0);
    schism('replay --lenient t.msgpack', 1);
    expect(schism('run t.yaml', 0)).toContain('refused: ***');
    expect(leaks()).toEqual([]);
    // The request has arrived before the failure, so the search for leaks has covered it.
    expect(String(read('run.msgpack'))).toContain('/?token=${secret:API_TOKEN}');
    expect(String(read('t.yaml'))).toContain(
      'postgres://app:${secret:SCHISM_DATABASE_URL/password1}@db',
    );

    // The secrets of the scenario are there as long as the scenario is.
    expect(cached()).toEqual([]);
    schism('replay t.msgpack', 0);
    remove('config/app.env');
    expect(schism('replay t.msgpack', 4)).toContain('WEBHOOK');
    remove('one.yaml');
    schism('explain t.msgpack', 0);
    const lacking = schism('replay t.msgpack', 2, { SCHISM_SENTRY_DSN: secret('dsn') });
    expect(lacking).toMatch(/needs the variables .*DB_PASS_PROD/);
    expect(lacking).not.toContain('SENTRY_DSN');
  },
);

slow('nor one of the flags and recordings of `try`', { timeout: 400_000 }, () => {
  const { schism, leaks } = project(SERVICE);
  const flags = [
    ['--header', `x-tenant: ${secret('header')}`],
    ['--login', `POST /login {"email":"me@example.com","password":"${secret('login')}"}`],
    ['--requests', 'recorded.http', '--runs', '6', '--seed', '1', '--junit', 'try.xml'],
  ];
  const report = schism(['try', ...flags.flat()], 1);
  expect(report).toMatch(/Wrote .*\n.*TEST_SECRET_\d\s+\(value\s+of\s+x-tenant\)/);
  const lacking = schism(`replay ${/out\/\S+\.msgpack/.exec(report)?.[0]}`, 2);
  expect(lacking).toContain('SCHISM_TEST_SECRET_1');
  expect(report).not.toContain('--lenient');
  expect(leaks()).toEqual([]);
});

slow('nor one that only a cached setup has read', { timeout: 400_000 }, () => {
  const { schism, leaks } = project({
    'seed.env': `SEED_PASSWORD=${secret('seed')}\n`,
    'setup.js': `const text = require('node:fs').readFileSync('seed.env', 'utf8');
      const db = require('node:net').connect(6379, 'db');
      db.write('SET k ' + text.trim().split('=')[1] + '\\r\\nSAVE\\r\\n');
      db.once('data', () => setTimeout(() => db.end(), 1500));`,
    'app.js': `const db = require('node:net').connect(6379, 'db');
      db.on('data', (reply) => { throw new Error(String(reply).split('\\n')[1]); });
      db.write('GET k\\r\\n');`,
    'one.yaml': 'setup: ./setup.js\nprograms: { app: { run: ./app.js }, db: { run: redis } }',
    // A new entry in the project's folder would outdate the cache.
    'out/.keep': '',
  });
  for (const seed of [1, 2]) expect(schism(`run one.yaml -s ${seed}`, 1)).toContain('Error: ***');
  expect(leaks()).toEqual([]);
});

slow('a failure replays after its secret has changed and moved to the environment', () => {
  const scenario = (token: string): string => `
programs:
  api: { run: ./api.mjs }
  app: { run: ./app.mjs, after: [api], env: { API_TOKEN: ${token} } }
duration: 1s`;
  const { schism } = project({
    'api.mjs': `import { createServer } from 'node:http';
      createServer((_, response) => response.end()).listen(80);`,
    'app.mjs': `await fetch('http://api/', { headers: { token: process.env.API_TOKEN } });
      throw new Error('wrong');`,
    'old.yaml': scenario(secret('old')),
    'new.yaml': scenario(secret('new')),
  });
  const variables = { API_TOKEN: secret('new') };
  schism('run old.yaml -s 1 --out old.msgpack', 1);
  schism('run new.yaml -s 1 --out new.msgpack', 1, variables);
  expect(schism('replay new.msgpack', 0, variables)).toContain('the same run');
});
