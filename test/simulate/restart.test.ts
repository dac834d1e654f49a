/** Which exits the two forms of `restart` excuse. A pass counts them. */
import { expect } from 'vitest';
import type { Covered } from '../../sim/index.ts';
import { cli } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { scenarioFiles } from './linux-programs.ts';

const { file } = scenarioFiles();
const ONLY_START = { after: '1s', only: 'start' };

const STORE = `import { createServer } from 'node:net';
  createServer((socket) => socket.on('error', () => {}).pipe(socket)).listen(7000);`;

/** Exits if the store does not answer within 2 s, or closes the connection later. */
const client = (before: string, after: string): string => `import { once } from 'node:events';
  import { createServer } from 'node:http';
  import { connect } from 'node:net';
  import { setTimeout as sleep } from 'node:timers/promises';
  let status = 503;
  const listen = () => createServer((_, response) => response.writeHead(status).end()).listen(80);
  ${before};
  const socket = connect(7000, 'store').on('close', () => process.exit(1));
  socket.write('hello');
  await once(socket, 'data', { signal: AbortSignal.timeout(2000) });
  status = 200;
  ${after};`;

const APPS = {
  server: { run: file(client('', 'listen()')) },
  'slow server': { run: file(client('await sleep(1500)', 'listen()')) },
  'server with a health check': {
    run: file(client('listen()', '')),
    ready: { url: 'http://localhost:80/' },
  },
  worker: { run: file(client('', '')) },
};

const RESTART = { at: '2s', kill: 'app', for: '100ms' };
const DOWN_AT_START = [RESTART, { at: '2050ms', kill: 'store', for: '2s' }];
const SILENT_AT_START = [RESTART, { at: '2110ms', pause: 'store', for: '4s' }];
const DOWN_IN_SERVICE = [RESTART, { at: '6s', kill: 'store', for: '100ms' }];

function run(app: object, faults: readonly object[], ...flags: string[]) {
  const programs = {
    store: { run: file(STORE) },
    app: { after: ['store'], restart: ONLY_START, ...app },
  };
  const scenario = file(JSON.stringify({ programs, faults, duration: '12s' }), 'yaml');
  return cli([scenario, '--seed', '1', '--no-trace', ...flags]);
}

for (const [name, app] of Object.entries(APPS)) {
  slow(`a ${name} may fail at its start, but not in service`, async () => {
    for (const faults of [DOWN_AT_START, SILENT_AT_START]) {
      const { code, out } = await run(app, faults);
      expect(out).toMatch(/restart\s+excused\s+\d\s+exit/);
      expect(code).toBe(0);
    }
    const { code, out } = await run(app, DOWN_IN_SERVICE);
    expect(out).toContain('excuses only a failed start');
    expect(code).toBe(1);
  });
}

slow('a plain restart, or a longer start, excuses that crash and counts it once', async () => {
  for (const restart of ['1s', { ...ONLY_START, min_uptime: '5s' }]) {
    const { out } = await run({ ...APPS.worker, restart }, DOWN_IN_SERVICE, '--json');
    const { covered } = JSON.parse(out) as { covered: Covered };
    expect(covered.excused?.exits).toEqual({ 'app: exited with code 1': 1 });
  }
});

function runWithoutFaults(programs: object) {
  const scenario = file(JSON.stringify({ programs, faults: [], duration: '9s' }), 'yaml');
  return cli([scenario, '--seed', '1', '--no-trace']);
}

slow.each([
  [1, "console.error('fatal: no customer'); process.exit(1);"],
  [1, "throw new Error('no customer');"],
  [0, 'process.exit(0);'],
])('without a fault, a plain restart gives exit code %i for: %s', async (expected, ending) => {
  const job = { run: file(`setTimeout(() => { ${ending} }, 4000);`), restart: '1s' };
  expect((await runWithoutFaults({ job })).code).toBe(expected);
});

slow('without a fault, a worker may give up on a server that has not listened yet', async () => {
  const worker = `import { connect } from 'node:net';
    let tries = 0;
    const retry = () => (++tries < 3 ? setTimeout(open, 1500) : process.exit(1));
    const open = () => connect(7000, 'store').on('error', () => {}).on('close', retry).resume();
    open();`;
  const store = `await new Promise((resolve) => setTimeout(resolve, 3500)); ${STORE}`;
  const app = { run: file(worker), restart: '1s' };
  const { code, out } = await runWithoutFaults({ store: { run: file(store) }, app });
  expect(out).toMatch(/restart\s+excused\s+1\s+exit/);
  expect(code).toBe(0);
});

slow('one refusal by a running server excuses no later crash', async () => {
  const worker = `import { connect } from 'node:net';
    setTimeout(() => connect(9999, 'store').on('error', () => {}), 500);
    setTimeout(() => process.exit(1), 4000);`;
  const app = { run: file(worker), restart: '1s' };
  expect((await runWithoutFaults({ store: { run: file(STORE) }, app })).code).toBe(1);
});

slow('a worker that keeps crashing is reported by its last exit', async () => {
  const worker = file("setTimeout(() => { throw new Error('no lease'); }, 20_000);");
  const { code, out, err } = await run({ run: worker }, []);
  expect((out + err).replaceAll(/\s+/g, ' ')).toContain('last exited with code 1: Error: no lease');
  expect(code).toBe(3);
});

slow.each([
  [{ restart: { after: '1s', only: 'end' } }, "'start'"],
  [{ restart: 'soon' }, 'duration'],
  [{ run: 'redis' }, 'its own rules for exits'],
])('%j is refused', async (mistake, advice) => {
  const { code, err } = await run({ ...APPS.worker, ...mistake }, []);
  expect(err).toContain(advice);
  expect(code).toBe(2);
});
