/** Each service check finds a wrong service, and passes a right one that looks much like it. */
import { simulate, type SimulateOptions } from '../../../sim/index.ts';
import { expect, test } from 'vitest';
import { SERVICE_CHECKS } from '../../../sim/scenario/index.ts';
import { failureOf, project } from '../../simulate/phases/project.ts';
import { firstFailure } from '../first-failure.ts';

const write = project();
const store = write(
  'store.cjs',
  `require('node:net').createServer((socket) => {
    socket.on('error', () => {}).on('data', () => setTimeout(() => socket.write('ok'), 20));
  }).listen(7000);`,
);

const right = {
  onError: "socket.on('error', () => {});",
  onClose: 'setTimeout(connect, 100);',
  timeout: 'setTimeout(() => done(503), 30_000);',
  onSigterm: "process.on('SIGTERM', () => server.close(() => process.exit(0)));",
  handle: 'ask((status) => response.writeHead(status).end());',
};

let files = 0;

function optionsOf(
  change: Partial<typeof right>,
  faults: NonNullable<SimulateOptions['faults']>,
  restart?: string,
  client: SimulateOptions['client'] & {} = async () => (await fetch('http://api/items')).text(),
): SimulateOptions {
  const parts = { ...right, ...change };
  const run = write(
    `api-${++files}.cjs`,
    `let [socket, waiting] = [null, []];
    function connect() {
      socket = require('node:net').connect(7000, 'store');
      ${parts.onError}
      socket.on('data', () => waiting.splice(0).forEach((done) => done(200)));
      socket.on('close', () => {
        waiting.splice(0).forEach((done) => done(500));
        ${parts.onClose}
      });
    }
    connect();
    function ask(answer) {
      if (socket.destroyed) return answer(500);
      const done = (status) => { answer(status); answer = () => {}; };
      waiting.push(done);
      socket.write('?');
      ${parts.timeout}
    }
    const server = require('node:http').createServer((request, response) => { ${parts.handle} });
    server.listen(80);
    ${parts.onSigterm}`,
  );
  const api = { run, after: ['store'], ...(restart !== undefined && { restart }) };
  return {
    programs: { store: { run: store }, api },
    faults,
    clients: 1,
    client,
    checks: SERVICE_CHECKS,
    skip: ['programs/stops-in-time'],
    duration: '4s',
    machine: 'mild',
    seed: 1,
    runs: 12,
    time: '5m',
  };
}

type Service = Parameters<typeof optionsOf>;
const outcomeOf = (...service: Service) => failureOf(simulate(optionsOf(...service)));
const found = (...service: Service) =>
  firstFailure({ ...optionsOf(...service), runs: 200 }, import.meta.filename);

const [broken, stopped] = [{ break: ['store'] }, { stop: ['api'] }];
const exits = { onClose: 'process.exit(1);' };
const beginsJson = "response.writeHead(200, { 'Content-Type': 'application/json' }).write('[');";
const begins = (headers: string) => `response.writeHead(200, { ${headers} }).write('a');`;
/** More than a connection holds while the client does not read. */
const LARGE = 5_000_000;

test.each([
  ['no-exit: api exits with an uncaught Error', { onError: '' }, broken, '1s'],
  ['no-exit: api exits with code 1', exits, broken, undefined],
  ['recovery: api does not recover: ', { onClose: '' }, broken, undefined],
  ['it does not listen', { onClose: 'server.close(); setInterval(Date, 9000);' }, broken, '1s'],
  [
    'no-hang: api has not answered GET /items',
    { handle: 'ask((status) => status === 200 && response.end());' },
    broken,
    undefined,
  ],
  [
    'no-hang: api has not answered GET /items',
    { handle: `${beginsJson} ask((status) => status === 200 && response.end(']'));` },
    broken,
    undefined,
  ],
  ['graceful-shutdown: api drops GET /items', { onSigterm: '' }, stopped, undefined],
  [
    'graceful-shutdown: api drops GET /items',
    { handle: `${beginsJson} ask(() => response.end(']'));`, onSigterm: '' },
    stopped,
    undefined,
  ],
  [
    'graceful-shutdown: api drops GET /items',
    { onSigterm: "process.on('SIGTERM', () => server.closeAllConnections());" },
    stopped,
    undefined,
  ],
])('a wrong service: %s', async (expected, change, faults, restart) => {
  expect(await found(change, faults, restart)).toContain(expected);
});

test('a probe that keeps succeeding does not hide a route that does not recover', async () => {
  const handle = `if (request.url === '/live') response.end(); else ${right.handle}`;
  const client = async () => {
    for (const path of ['live', 'items']) await (await fetch(`http://api/${path}`)).text();
  };
  const report = await found({ onClose: '', handle }, broken, undefined, client);
  expect(report).toContain('GET /items still gets 500');
});

test.each([
  ['reconnects and times out', {}, { ...broken, crash: ['store'] }, undefined],
  ['drains on SIGTERM', {}, stopped, undefined],
  [
    'ends or destroys each document that it begins',
    {
      handle: `${beginsJson} ask((code) => code === 200 ? response.end(']') : response.destroy());`,
    },
    { ...broken, ...stopped },
    undefined,
  ],
  ['exits on purpose, under a supervisor', exits, broken, '1s'],
  [
    'waits a minute before it reconnects',
    { onClose: 'setTimeout(connect, 60_000);' },
    broken,
    '1s',
  ],
  [
    'has answered with the head of a 204',
    {
      handle: `response.writeHead(204, { 'Content-Type': 'application/json' }).flushHeaders();
        ask(() => response.end());`,
      onSigterm: '',
    },
    stopped,
    undefined,
  ],
  [
    'streams events without end',
    { handle: "response.write('data: 1\\n\\n');", onSigterm: '' },
    stopped,
    undefined,
  ],
])('a right service passes: it %s', async (_, change, faults, restart) => {
  expect(await outcomeOf(change, faults, restart)).toBe('it passed');
});

test.each([
  ['JSON:API', begins("'Content-Type': 'application/vnd.api+json'")],
  ['a 204 that blocks its connection', 'response.writeHead(204).flushHeaders();'],
  ['XML', begins("'Content-Type': 'application/xml'")],
  ['an attachment', begins("'Content-Disposition': 'attachment'")],
  [
    'a download that had to wait for the client',
    `${beginsJson} response.write(Buffer.alloc(${LARGE}));`,
  ],
  [
    'a document that grows for 10 s',
    `${beginsJson} setTimeout(() => response.write('1'), 10_000);`,
  ],
])('a response that never ends is a hang: %s', async (_, handle) => {
  expect(await found({ handle }, stopped)).toContain('no-hang: api has not answered');
});

test('a feed of JSON that never ends is no hang', async () => {
  const handle = `${beginsJson} setInterval(() => response.write('1,'), 20_000);`;
  expect(await outcomeOf({ handle }, broken)).toBe('it passed');
});

test('a download that the client does not read is no hang', async () => {
  const handle = `if (globalThis.isBusy) return response.end();
    globalThis.isBusy = true;
    ${beginsJson}
    const next = (left) => left < 0 ? response.end()
      : response.write(Buffer.alloc(8000), () => next(left - 8000));
    next(${LARGE});`;
  const client = async () => (await fetch('http://api/items')).status;
  expect(await outcomeOf({ handle }, broken, undefined, client)).toBe('it passed');
});

test('a POST that fails at once is an outage, unless others still reach the store', async () => {
  const post = async () => (await fetch('http://api/items', { method: 'POST' })).text();
  expect(await found({ onClose: '' }, broken, undefined, post)).toContain(
    'POST /items still gets 500',
  );
  const handle = `const n = (globalThis.n = (globalThis.n ?? 0) + 1);
    if (n > 2 && n % 5 > 0) response.writeHead(500).end();
    else ask((status) => response.writeHead(n > 2 ? 500 : status).end());`;
  expect(await outcomeOf({ handle }, broken, undefined, post)).toBe('it passed');
});
