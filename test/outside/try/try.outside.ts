/** `schism try` in small projects: what it finds, what it passes, and what it cannot tell. */
import { existsSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { symlinkSync, unlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import type { jsonOf } from '../../../sim/cli/try/command.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { answering, counter, document, PASSWORD, right } from './small-services.ts';

const [root, scratch] = [process.cwd(), temporaryFolder()];
afterAll(() => process.chdir(root));

function enter(files: Readonly<Record<string, string>>): void {
  process.chdir(mkdtempSync(join(scratch, 'project-')));
  symlinkSync(join(root, 'node_modules'), 'node_modules');
  const manifest = { scripts: { start: 'node app.js', test: 'node --test' } };
  const all = { 'package.json': JSON.stringify(manifest), ...files };
  for (const [name, text] of Object.entries(all)) writeFileSync(name, text);
}

/** A test that needs more runs gives the flag again. */
const tried = (...args: string[]) => cli(['try', '--seed', '1', '--runs', '3', ...args]);

type Report = ReturnType<typeof jsonOf>;

async function reportOf(...args: string[]): Promise<Report & { code: number }> {
  const { out, code } = await tried('--json', ...args);
  return { ...(JSON.parse(out) as Report), code };
}

test('a right service passes, and gets a starter test beside the one that exists', async () => {
  enter({ ...counter(), 'app.sim.test.mjs': 'mine' });
  const { out, err, code } = await tried('--runs', '12');
  expect(out).toContain('package.json: app (npm start, with .env); redis is simulated');
  expect(out).toContain('Requests to http://localhost:4100: 2 operations of GET /docs-json');
  // A few extra runs aim at the kinds of fault that the twelve have missed.
  expect(out).toMatch(
    / 1[2-9] runs, .*; [\d,]+ requests: 200 .*\n✓ .*\n.*\nWrote app-2.sim.test.mjs/,
  );
  expect(out).toContain('Succeeded without faults: GET /count, POST /count/{id}');
  expect(err).toContain('checking that app shuts down gracefully');
  expect(code).toBe(0);
  expect(readFileSync('app.sim.test.mjs', 'utf8')).toBe('mine');
  const written = readFileSync('app-2.sim.test.mjs', 'utf8');
  expect(written).toMatch(/'node:test'[^]*kill: \['app'\][^]*runs: 2[^]*strict: true/);
  expect(written).not.toContain('time:');
});

test.each([
  [
    'no-hang',
    {
      options: 'retryStrategy: null',
      first: "if (redis.status === 'end') await new Promise((go) => redis.once('ready', go));",
    },
    /^app never answers .* when .*redis.* timeout \(app.js:7\)$/,
  ],
  [
    'no-hang',
    { first: 'if (!(await redis.ping().catch(() => null))) return;' },
    /^app never answers .* when [^:]*redis[^:]*$/,
  ],
  [
    'recovery',
    { options: `${right.options}, retryStrategy: null` },
    /^app does not recover: .*GET \/count still gets 500.*, when .*redis/,
  ],
  ['no-exit', { onError: '() => process.exit(4)' }, /^app exits when .* is 4.* \(app.js:3\)$/],
  [
    'graceful-shutdown',
    { onSigterm: 'process.exit()' },
    /^app drops .* on SIGTERM: it exits before it has answered \(app.js:14\)$/,
  ],
])('a service that fails %s is told the cause', async (check, change, message) => {
  enter(counter(change));
  const { findings, code, verdict } = await reportOf('--runs', '12');
  expect(findings).toMatchObject([{ check: `service/${check}` }]);
  expect(findings[0]?.message).toMatch(message);
  expect([code, verdict]).toEqual([1, 'failed']);
  expect((await cli(['replay', findings[0]?.trace ?? ''])).out).toContain('the same run');
});

test.each([
  ['if (isReady) out.end()', 'never answers GET /a when it arrives during start-up'],
  ['out.end(isReady.valueOf() && "")', 'exits during start-up'],
])('a failure during start-up is told as such: %s', async (handler, message) => {
  const app = `let isReady;
    setTimeout(() => (isReady = true), 1500);
    require('node:http').createServer((_, out) => { ${handler} }).listen(3000);`;
  enter({ 'app.js': app });
  const { findings } = await reportOf('/a');
  expect(findings[0]?.message).toContain(message);
});

test('no secret is printed or written', async () => {
  const app = `require('node:http').createServer((request, response) => {
    if (request.method === 'POST') throw new Error('bad ' + process.env.API_TOKEN);
    response.end();
  }).listen(3000);`;
  const remote = `REDIS_URL=redis://:${PASSWORD}@cache.example.com\n`;
  enter({ 'app.js': app, '.env': `API_TOKEN=${PASSWORD}\n${remote}` });
  unlinkSync('node_modules');
  const { out, err } = await tried(`POST /a?token=${PASSWORD} {"token":"${PASSWORD}"}`, '/b');
  expect(out).toContain('✗ app exits even without faults: uncaught Error: bad *** (app.js:2)');
  const files = readdirSync('out');
  const paths = ['app.sim.test.mjs', ...files.map((name) => join('out', name))];
  for (const text of [out, err, ...paths.map((path) => readFileSync(path, 'utf8'))]) {
    expect(text).not.toMatch(/hunter2|cache\.example/);
  }
});

test('a key of .env is sent as it is, and the test reads it from there', async () => {
  const app = `require('node:http').createServer(({ url }, out) =>
    out.writeHead(url.endsWith(process.env.API_TOKEN) ? 200 : 401).end()).listen(3000);`;
  enter({ 'app.js': app, '.env': `API_TOKEN=${PASSWORD}` });
  unlinkSync('node_modules');
  const { requests, code } = await reportOf(`/a?key=${PASSWORD}`);
  expect([requests['401'], code]).toEqual([undefined, 0]);
  expect(readFileSync('app.sim.test.mjs', 'utf8')).toContain("envSecret('API_TOKEN')");
});

test.each([
  ['no request succeeded (GET /: status 404)', answering(404), []],
  ['no request to your URLs succeeded (GET /a: status 500)', answering(500), ['/a']],
  ['app does not listen on any port', 'setInterval(() => {}, 9000);', []],
  ['app does not start: it exits with code 1\n  Error: no key', "throw new Error('no key');", []],
])('inconclusive: %s', async (doubt, app, args) => {
  enter({ 'app.js': app });
  const report = await reportOf(...args);
  expect(report.doubts[0]).toContain(doubt);
  expect(report).toMatchObject({ verdict: 'inconclusive', code: 3, test: null });
  // Faults are injected whenever there is a request to send, even one that always fails.
  expect(Object.keys(report.faults).length > 0).toBe(args.length > 0);
  expect(existsSync('app.sim.test.mjs')).toBe(false);
});

test('a health check does not make up for operations that all fail', async () => {
  const app = `require('node:http').createServer(({ url }, out) => {
    if (url !== '/health') console.error('Error: relation "counts" does not exist');
    out.writeHead(url === '/health' ? 200 : 500).end();
  }).listen(3000);`;
  const env = 'REDIS_URL=redis://localhost';
  enter({ 'app.js': app, 'openapi.json': JSON.stringify(document), '.env': env });
  const { doubts, summary, code } = await reportOf();
  expect(doubts[0]).toMatch(/^no request to the operations.* 500.*\n.*"counts".*\n.*--setup/);
  expect(summary.join()).toContain('nothing connects to redis');
  expect(code).toBe(3);
});

test('reached: operations behind a login are inconclusive, although others succeed', async () => {
  const app = `require('node:http').createServer(({ method }, out) =>
    out.writeHead(method === 'GET' ? 200 : 401).end()).listen(3000);`;
  enter({ 'app.js': app, 'openapi.json': JSON.stringify(document) });
  const { doubts, code } = await reportOf('--runs', '2');
  expect([doubts[0], code]).toEqual([expect.stringContaining('login: POST /count/{id} (401)'), 3]);
});

test.each([
  ['/terms', 3],
  ['/login', 0],
])('reached: a page that sends guests to %s gives exit code %i', async (location, expected) => {
  const app = `require('node:http').createServer(({ url, headers }, out) => {
    const status = { '/admin': 403, '/page': headers.key ? 200 : 302 }[url] ?? 404;
    out.writeHead(status, { location: '${location}' }).end();
  }).listen(3000);`;
  const paths = { '/admin': { get: {} }, '/page': { get: {} } };
  enter({ 'app.js': app, 'openapi.json': JSON.stringify({ ...document, paths }) });
  expect((await tried('--header', 'key: 1')).code).toBe(expected);
});

/** Only `/orders` looks at the method. */
const withoutRouter = (onOrder: string) => ({
  'app.js': `const server = require('node:http').createServer(({ url, method }, out) => {
    if (url === '/health' || url === '/metrics') out.end(String(process.uptime()));
    else if (url === '/drain') process.exit(1);
    else if (url === '/version') out.end('1');
    else if (url === '/orders' && method === 'POST') ${onOrder};
    else out.writeHead(404).end();
  }).listen(3000);
  process.on('SIGTERM', () => server.close());`,
});

test.each([
  ['works', 'out.writeHead(201).end()', 0, ['POST /orders']],
  ['is always refused', 'out.writeHead(422).end()', 3, []],
  ['is not implemented', 'out.writeHead(501).end()', 0, []],
  ['throws', "throw new Error('no stock')", 1, []],
])('without a router, a guessed write that %s', async (_, onOrder, exitCode, writes) => {
  enter(withoutRouter(onOrder));
  const { reached, code } = await reportOf();
  expect(reached?.succeeded.toSorted()).toEqual(['GET /health', 'GET /version', ...writes]);
  expect(code).toBe(exitCode);
});

test('without a router, nothing is guessed beside a named URL', async () => {
  enter(withoutRouter('out.writeHead(422).end()'));
  const { reached, code } = await reportOf('/version');
  expect([reached?.succeeded, code]).toEqual([['GET /version'], 0]);
});

test('a shutdown that waits for only one of two servers is told the other address', async () => {
  const app = `const serve = (host) => require('node:http')
      .createServer((_, out) => setTimeout(() => out.end(), 500)).listen(3000, host);
    const first = serve('127.0.0.2');
    serve('::1');
    process.on('SIGTERM', () => first.close(() => process.exit()));`;
  enter({ 'app.js': app });
  const { findings } = await reportOf('--runs', '8', '/orders');
  expect(findings[0]?.message).toContain('it exits before it has answered on [::1]:3000');
});

test('a service that a kill leaves unable to start is found', async () => {
  const app = `const fs = require('node:fs');
    fs.writeFileSync('pid', '', { flag: 'wx' });
    const server = ${answering(200)}
    process.on('SIGTERM', () => server.close(() => { fs.rmSync('pid'); process.exit(); }));`;
  enter({ 'app.js': app });
  const { findings } = await reportOf();
  expect(findings[0]?.message).toMatch(/app exits when app restarts: .*EEXIST/);
});

test('a clock that is a thousand times faster changes nothing', async () => {
  const result = async () => {
    enter(counter({ onError: '() => process.exit(4)' }));
    const { runs, requests, findings } = await reportOf();
    expect(findings).toHaveLength(1);
    return [runs, requests, findings.map(({ message, seed }) => [message, seed])];
  };
  const usual = await result();
  const [now, began] = [performance.now.bind(performance), performance.now()];
  const clock = vi
    .spyOn(performance, 'now')
    .mockImplementation(() => began + 1000 * (now() - began));
  expect(await result().finally(() => clock.mockRestore())).toEqual(usual);
}, 2e9);

test('a stage that --time ends says how many runs it did', async () => {
  enter({ 'app.js': answering(200) });
  const { out } = await tried('--runs', '600000', '--time', '1s');
  expect(out).toMatch(/restart: there was time for only \d+ of 100000 runs; use --time \d+s/);
});

test('reached: the tables that requests write are named', async () => {
  const app = `const pool = new (require('pg').Pool)({
      connectionString: process.env.DATABASE_URL });
    pool.on('error', () => {});
    pool.query('create table if not exists a (n int); create table if not exists b (n int);' +
      'insert into a values (1)')
      .then(() => require('node:http').createServer((_, out) =>
        pool.query('insert into b values (1)')
          .then(() => out.end(), () => out.writeHead(500).end())).listen(3000));`;
  enter({ 'app.js': app, '.env': 'DATABASE_URL=postgres://postgres@localhost/postgres' });
  const { reached } = await reportOf('--runs', '2', 'POST /b');
  expect(reached).toEqual({ succeeded: ['POST /b'], failed: [], tables: ['b'] });
});

const serve = `const serve = (port, status, headers) => require('node:http')
  .createServer((_, out) => out.writeHead(status(), headers).end()).listen(port);`;

test.each([
  [
    'has two ports',
    'serve(7000, () => 404); serve(8080, () => 200);',
    "http('http://localhost:8080')",
  ],
  [
    'opens its port after that for metrics',
    'serve(9464, () => 200); setTimeout(serve, 12_000, 8080, () => 200);',
    'ready: { port: 8080 }',
  ],
  [
    'answers 503 while it warms up',
    'serve(3000, () => (performance.now() < 12_000 ? 503 : 200));',
    "ready: { url: 'http://localhost:3000/health' }",
  ],
  [
    'redirects to a login provider',
    "serve(3000, () => 302, { location: 'https://login.example/' });",
    "api.get('/health')",
  ],
])('a service that %s is tested', async (_, app, written) => {
  enter({ 'app.js': serve + app });
  expect(await reportOf()).toMatchObject({ doubts: [], code: 0 });
  expect(readFileSync('app.sim.test.mjs', 'utf8')).toContain(written);
});

test('a service is not blamed for an outside host that the simulation lacks', async () => {
  enter({
    'app.js': `setInterval(() => fetch('https://rates.example/'), 3000); ${answering(200)}`,
  });
  const { findings, doubts, code } = await reportOf();
  expect([findings, code]).toEqual([[], 3]);
  expect(doubts[0]).toContain('but the cluster has no host named rates.example');
});

test('requests that reach no dependency are inconclusive, with that cause', async () => {
  enter({ 'app.js': answering(200), '.env': 'REDIS_URL=redis://localhost' });
  const { doubts, code } = await reportOf();
  expect([doubts, code]).toEqual([[expect.stringContaining('no request reaches a dependency')], 3]);
});

test.each(['app.js', './start.sh', './app.js 1'])('--run takes %s', async (command) => {
  enter({ 'app.js': answering(200), 'start.sh': 'node app.js' });
  expect((await tried('--run', command)).code).toBe(0);
});

test('--skip accepts a refused call that the service catches', async () => {
  const app = `require('node:child_process').exec('git describe', () => { ${answering(200)} });`;
  enter({ 'app.js': app });
  const canSwitch = process.platform === 'linux' && process.arch === 'x64';
  expect((await tried('--runs', '2')).out).toContain(
    canSwitch ? "it runs with runtime: 'node'" : 'pass --skip programs/nothing-refused',
  );
  expect((await tried('--skip', 'programs/nothing-refused')).code).toBe(0);
});

test('a Compose file with only servers is used with npm start', async () => {
  const compose = "services:\n  cache: { image: 'redis:7', ports: ['6380:6379'] }\n";
  enter({ ...counter(), 'compose.yaml': compose });
  const { out, code } = await tried();
  expect(out).toContain('cache is simulated\npackage.json: app (npm start, with .env)');
  expect(code).toBe(0);
});

const image = 'FROM node\nWORKDIR /srv\nCOPY . .\nSTOPSIGNAL SIGINT\nCMD node app.js';

test('starting: the stop signal is sent, and side services that fail are left out', async () => {
  const app = `const server = require('node:http')
    .createServer((_, out) => setTimeout(() => out.end(), 300)).listen(3000);
    process.on('SIGINT', () => server.close());`;
  const compose = `services:
  api: { build: ., ports: ['3000:3000'], command: node old.js }
  web: { build: ., command: node dist/web.js }
  cron: { build: ., command: node cron.js }
  mail: { build: ., command: node gone.js }`;
  enter({
    'app.js': app,
    'cron.js': 'process.exit(1)',
    Dockerfile: image,
    'compose.yaml': compose,
  });
  const flags = ['--service', 'api', '--run', 'app.js', '--without', 'mail'];
  const { summary, findings, untested, code } = await reportOf('--runs', '12', ...flags);
  expect(summary.join()).toMatch(/web cannot run: .*dist\/web.js[^]*cron is left out/);
  expect([findings, code]).toEqual([[], 0]);
  expect(untested).not.toContain('service/graceful-shutdown');
});

test('starting: --folder, an outside host, and CommonJS that is not strict', async () => {
  const app = `function protected(_, out) {
      fetch(process.env.RATES).then((one) => one.json())
        .then(() => out.end(), () => out.writeHead(502).end());
    }
    const server = require('node:http').createServer(protected).listen(require('./port.js').port);
    process.on('SIGTERM', () => server.close());`;
  const port = "if (typeof module === 'undefined') { var exports = {}; }\nexports.port = 3000;";
  const compose =
    "services: { api: { image: other, environment: ['RATES=https://rates.example/'] } }";
  enter({ 'app.js': app, 'port.js': port, 'compose.yaml': compose });
  const { summary, requests, doubts } = await reportOf('--folder', 'api=.');
  expect([doubts, requests['200']]).toEqual([[], expect.any(Number)]);
  expect(summary.join()).toContain('rates.example is an outside host');
});

test('mistakes are listed together, and requests go to no other host', async () => {
  enter({ 'app.js': answering(200), 'openapi.yaml': 'openapi: 3.0.0\npaths: [\n' });
  const { err, code } = await tried('orders', 'http://other/a');
  expect(err).toMatch(/"orders" is no request.*\n"other" is no service.*\nopenapi.yaml:3: /);
  expect(code).toBe(2);
  enter({ 'package.json': '{}' });
  expect(await tried()).toMatchObject({ code: 2, err: expect.stringContaining('--run') as string });
  expect((await tried('--runs', 'x', '--time', 'y')).err).toMatch(/^--runs.*\n--time/);
});
