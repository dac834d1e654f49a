/** Without any option, a wrong program does not pass, and the nearest right one does. */
import { resolve } from 'node:path';
import { simulate } from 'schism';
import { redis } from 'schism/stand-ins';
import { expect, test } from 'vitest';
import { showsDefect } from '../../sim/engine/index.ts';
import { errorPrintedLast } from '../../sim/programs/cluster/checks/exception-lines.ts';
import { exitKindOf } from '../../sim/programs/cluster/checks/exit-kind.ts';
import type { ProgramState } from '../../sim/programs/cluster/protocol.ts';
import { endOf } from '../../sim/programs/linux/ending.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { brief, called } from '../pipeline/table/results.ts';
import { IDLE, run, search, verdictOf, write } from '../reasons/example.ts';

const root = temporaryFolder();

interface Service {
  /** What it does with a request, and when it has lost its database. */
  answer?: string;
  onClose?: string;
  call?: string;
  restart?: string;
  more?: object;
}

const GET = "await (await fetch('http://app/a')).text();";
const POST = "await (await fetch('http://app/a', { method: 'POST' })).text();";
const RECONNECT = 'setTimeout(open, 100);';
const STREAM = "await (await fetch('http://app/a')).body.pipeTo(new WritableStream());";
const streaming = (type: string) => `response.setHeader('content-type', '${type}');
  setInterval(() => response.write('data: 1\\n\\n'), 1000);`;

function service({ answer, onClose = RECONNECT, call = GET, restart, more }: Service) {
  const programs = { db: { run: './db.cjs' }, app: { run: './app.cjs', after: ['db'], restart } };
  const faults = [{ at: '2s', break: 'db' }];
  const files = {
    'db.cjs': "require('net').createServer((one) => one.on('error', () => {})).listen(1);",
    'app.cjs': `let isUp = true, count = 0;
      const open = () => (db = require('net').connect(1, 'db', () => (isUp = true)))
        .on('error', () => {}).resume().on('close', () => { isUp = false; ${onClose} });
      open();
      const server = require('http').createServer(({ method }, response) => {
        ${answer ?? 'response.writeHead(isUp ? 200 : 503).end();'}
      }).listen(80);`,
    'client.mjs': `export default async () => { ${call} };`,
  };
  const scenario = { programs, client: './client.mjs', clients: 1, faults, duration: '4s' };
  return [{ ...scenario, machine: 'mild', ...more }, files] as const;
}

const EXIT = 'failed programs/no-uncaught-error';
const STOP = { faults: [{ at: '2s', stop: 'app', for: '11s' }], duration: '15s' };
const SLOW = 'setTimeout(() => response.end(), 3000);';
const everyOther = (wait: string) => `if (count++ % 2 === 0) response.end(); else { ${wait} }`;
const LOGIN = "await (await fetch('http://app/v1/login', { method: 'POST' })).text();";
const afterLogin = (status: string) =>
  `response.writeHead(response.req.url === '/v1/login' ? 200 : ${status}).end();`;
const PROBE = "await (await fetch('http://app/leader')).text();";
const probeGets = (status: number) =>
  `response.writeHead(response.req.url === '/leader' ? ${status} : 200).end();`;
const writesGet = (status: number) =>
  `response.writeHead(method === 'GET' ? 200 : ${status}).end();`;
const catching = (main: string): Service => ({
  onClose: `(async () => { ${main} })()
    .catch((error) => { console.error(error); process.exit(1); });`,
  restart: '1s',
});

// prettier-ignore
slow.each<[string, string, Service]>([
  ['reconnects', 'passed', {}],
  ['never reconnects', 'failed service/recovery', { onClose: '' }],
  ['hangs after a fault', 'failed service/no-hang',
    { answer: 'if (isUp) response.end();', onClose: '' }],
  ['never answers a write', 'failed service/no-hang', { answer: everyOther(''), call: POST }],
  ['has a long poll', 'passed',
    { answer: everyOther('setTimeout(() => response.end(), 60_000);') }],
  ['has a long poll without an end', 'inconclusive check-ended-early', { answer: everyOther('') }],
  ['has that poll, and says so', 'passed',
    { answer: everyOther(''), more: { skip: ['service/no-hang'] } }],
  ['streams events', 'passed', { answer: streaming('text/event-stream'), call: STREAM }],
  ['streams JSON', 'passed', { answer: streaming('application/json'), call: STREAM }],
  ['gets no HTTP request', 'passed', { call: '' }],
  ['fails every write', 'inconclusive no-write-succeeded',
    { answer: writesGet(500), call: GET + POST }],
  ['fails every write but the login', 'inconclusive no-write-succeeded',
    { answer: afterLogin('500'), call: LOGIN + POST }],
  ['fails only its first write', 'passed',
    { answer: afterLogin('count++ ? 200 : 500'), call: LOGIN + POST }],
  ['fails every read', 'inconclusive read-always-fails',
    { answer: afterLogin('500'), call: LOGIN + GET }],
  ['fails one of two kinds of reads', 'inconclusive read-always-fails',
    { answer: probeGets(502), call: PROBE + GET }],
  ['fails every read, and says so', 'passed',
    { answer: afterLogin('500'), call: LOGIN + GET, more: { skip: ['service/recovery'] } }],
  ['fails only its first read', 'passed',
    { answer: afterLogin('count++ ? 404 : 500'), call: LOGIN + GET }],
  ['answers one kind of read only with 503', 'inconclusive read-always-fails',
    { answer: probeGets(503), call: PROBE + GET }],
  ['fails a read that is first sent after a fault', 'inconclusive read-always-fails',
    { answer: probeGets(500), call: PROBE + GET, more: { faults: [{ at: '0s', break: 'db' }] } }],
  ['refuses every write', 'passed', { answer: writesGet(403), call: GET + POST }],
  ['answers 501 to some reads', 'passed',
    { answer: 'response.writeHead(count++ % 2 ? 501 : 200).end();' }],
  ['drops a request on SIGTERM', 'failed service/graceful-shutdown', { answer: SLOW, more: STOP }],
  ['ends for good', 'failed service/no-exit', { onClose: 'process.exit(0);' }],
  ['crashes', EXIT, { onClose: 'null.close();' }],
  ['exits to be restarted', 'passed', { onClose: 'process.exit(1);', restart: '1s' }],
  ['throws to be restarted', 'passed', { onClose: "throw new Error('no db');", restart: '1s' }],
  ['has a defect, and is restarted', EXIT, { onClose: 'null.close();', restart: '1s' }],
  ['exits in the handler of a defect, and is restarted', EXIT, {
    onClose: "process.on('uncaughtException', () => process.exit(1)); null.close();",
    restart: '1s',
  }],
  ['exits with 0 in the handler of a defect', 'failed programs/no-unhandled-exception', {
    onClose: "process.on('uncaughtException', () => process.exit()); null.close();",
    restart: '1s',
  }],
  ['exits with 0 in the handler of another error', 'passed', {
    onClose: "process.on('uncaughtException', () => process.exit()); throw new Error('no db');",
    restart: '1s',
  }],
  ['exits in the handler of a rejection with a defect, and is restarted', EXIT, {
    onClose: `process.on('unhandledRejection', () => process.exit(1));
      (async () => null.close())();`,
    restart: '1s',
  }],
  ['logs a defect, exits, and is restarted', EXIT, catching('null.close();')],
  ['logs a failed assertion, exits, and is restarted', EXIT,
    catching("require('assert').strictEqual(1, 2);")],
  ['logs a failed fetch, exits, and is restarted', 'passed',
    catching("await fetch('http://db:2');")],
  ['logs a refused connection, exits, and is restarted', 'passed',
    catching("await require('events').once(require('net').connect(2, 'db'), 'connect');")],
  ['logs a handled defect, and exits for another reason', 'passed',
    catching("try { null.a; } catch (error) { console.error(error); } throw Error('no db');")],
  ['logs a defect and a farewell, exits, and is restarted', EXIT,
    catching("try { null.a; } catch (error) { console.error(error); } throw 'shutting down';")],
  ['exits at a request without any fault, and is restarted', EXIT,
    { answer: 'process.exit(1);', restart: '1s', more: { faults: [] } }],
  ['throws at a request without any fault, and is restarted', 'failed service/no-exit',
    { answer: "throw new Error('no order');", restart: '1s', more: { faults: [] } }],
  ['lacks a listener, and is restarted', 'failed service/no-exit',
    { onClose: "require('net').connect(2, 'db');", restart: '1s' }],
])('a service that %s: %s', async (_, expected, given) => {
  expect(brief(await verdictOf(run(...service(given)), root))).toBe(expected);
});

slow('a search aims at a named fault before it calls that untested', async () => {
  const searching = async (...faults: string[]) =>
    brief(await verdictOf(search(1, ...service({ more: { faults } })), root));
  expect(await searching('break', 'pause', 'partition', 'delay')).toBe('passed');
  expect(await searching('pause', 'duplicate')).toBe('inconclusive fault-hit-nothing');
});

type Finally = NonNullable<Parameters<typeof simulate>[0]['finally']>;

// prettier-ignore
slow.each<[string, string, Finally]>([
  ['an error', 'failed', () => new Error('lost')],
  ['problems', 'failed', () => ['order 7 is lost']],
  ['results with false', 'failed', () => [true, false]],
  ['records', 'inconclusive', () => [{ id: 7 }]],
  ['a report', 'inconclusive', () => ({ ok: false })],
  ['a set of problems', 'inconclusive', () => new Set(['order 7 is lost'])],
  ['promises of problems', 'inconclusive', () => [Promise.resolve('order 7 is lost')]],
  ['lists of errors', 'inconclusive', () => [[new Error('lost')]]],
  ['no problems', 'passed', () => []],
  ['an assertion', 'passed', () => expect([1]).toHaveLength(1)],
  ['its last query', 'passed', ({ cache }) => cache.call('TIME')],
  ['its last queries', 'passed',
    ({ cache }) => Promise.all([cache.call('PING'), cache.call('TIME')])],
])('a finally that returns %s: %s', async (_, outcome, check) => {
  const verdict = await verdictOf(async () => {
    write({ 'app.cjs': IDLE });
    const programs = { cache: redis(), app: { run: resolve('app.cjs') } };
    const options = { programs, faults: [], duration: '1s', recoveryTime: '1s', seed: 1, runs: 1 };
    return (await called(() => simulate<string>({ ...options, finally: check }))) as never;
  }, root);
  expect(verdict.outcome).toBe(outcome);
});

const PYTHON = ['Traceback (most recent call last):', '  File "a.py", line 1, in main', '    f()'];

test.each([
  ['defect', 1, [...PYTHON, "KeyError: 'id'"]],
  ['defect', 2, ['panic: runtime error: index out of range [1] with length 1']],
  ['defect', 101, ["thread 'main' panicked at a.rs:1:1:", 'called `Option::unwrap()` on a `None`']],
  ['defect', 1, ['Exception in thread "main" java.lang.NullPointerException']],
  ['unhandled', 1, [...PYTHON, 'ConnectionResetError: [Errno 104]']],
  ['deliberate', 1, ['2026/01/02 15:04:05 lost the lease: connection refused']],
  ['deliberate', 1, ['Error: no db', '    at open (/app/a.js:1:1)']],
])('the exit of an executable is %s: %i %j', (kind, code, printed) => {
  const ended = endOf(code << 8, printed, []);
  const state = { ended, life: { lastTick: { said: [], stderr: '' } } } as unknown as ProgramState;
  expect(exitKindOf(ended, state, true)).toBe(kind);
});

const AT = '\n    at main (/app/a.js:1:1)';
const asJson = (message: string) =>
  JSON.stringify({ err: { type: 'TypeError', stack: `TypeError: ${message}${AT}` }, msg: 'bye' });

test.each([
  ['TypeError: a', [`Cannot start: TypeError: a${AT}`]],
  ['TypeError: a', ['TypeError: a', AT.slice(1)]],
  ['TypeError: a', [asJson('a')]],
  ['TypeError: fetch failed', [asJson('fetch failed')]],
  ['TypeError: terminated', [`TypeError: terminated${AT} {\n  [cause]: RangeError: a${AT}\n}`]],
  ['Error: no db', [`TypeError: a${AT}`, `Error: no db${AT}`]],
  ['TypeError: a', [`TypeError: a${AT}`, 'shutting down']],
  [undefined, [`TypeError: a${AT}`, `Outage: no db${AT}`]],
  [undefined, ['handled a TypeError: a']],
])('the error that was printed last is %s: %j', (error, prints) => {
  expect(errorPrintedLast(prints)).toBe(error);
});

test('an error of the network is no defect', () => {
  const errors = ['TypeError: fetch failed', 'BrokenPipeError', 'java.io.EOFException'];
  expect(showsDefect(...errors)).toBe(false);
});

test.each([
  ['Error: giving up (TypeError)', false],
  ['Error: giving up: TypeError fetch failed', false],
  ['Error: giving up: TypeError: fetch failed', false],
  ['Error: giving up: TypeError: a is not a function', true],
  ['TypeError [ERR_INVALID_URL]: Invalid URL', true],
  ["nil can't be coerced into Integer (TypeError)", true],
])('"%s" shows a defect: %s', (text, expected) => {
  expect(showsDefect(text)).toBe(expected);
});
