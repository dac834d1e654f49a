/** Programs in the simulated Node.js. */
import { readFileSync } from 'node:fs';
import { restarting, writing } from '../../pipeline/table/corrected-programs.ts';
import { optionsOf, steps } from '../../programs/replicas/engine.ts';
import { APP, IDLE, run, search, type Example, type Examples, type Files } from '../example.ts';

export const app = (source: string): Files => ({ 'app.cjs': source });
export const SERVICE = { ...APP, client: './client.mjs', clients: 1 };
export const service = (handler: string): Files => ({
  'app.cjs': `require('node:http').createServer((_, response) => { ${handler} }).listen(80);`,
  'client.mjs': "export default async () => (await fetch('http://app/')).text();",
});
const FOUR = { ...APP, programs: { app: { run: './app.cjs', count: 4 } } };
export const PAUSE = { at: '800ms', pause: 'app', for: '10ms' };

/** A client that makes these operations, one after the other. */
export function operating(calls: readonly string[], more: object = {}): Example {
  const source = `const { operation } = require('schism/observe'); ${IDLE}
    (async () => { ${calls.map((call) => `await operation(${call});`).join('\n')} })();`;
  return run({ ...APP, ...more }, app(source));
}
const WRITE = "'write', 'x', 1, async () => {}";

export const replicas = (given: object): object =>
  optionsOf({ machine: 'mild', duration: '3s', ...given });
const adapter = readFileSync(optionsOf({}).workload.adapter, 'utf8');
const failingWrite = writing('SET a 1', 'LPUSH a 1');
const crashLoop = restarting(Infinity);

export const ofPrograms: Examples = {
  'requirement-no-operations': run({ ...APP, consistency_requirement: 'causal' }, app(IDLE)),
  'key-unused': run({ ...APP, retry: { max_attempts: 1 } }, app(IDLE)),
  'byzantine-not-a-host': run({ ...FOUR, network_assumptions: { byzantine: ['n1'] } }, app(IDLE)),
  'exited-before-faults': run(
    {
      programs: { app: { run: './app.cjs', ready: { port: 80 } }, job: { run: './job.cjs' } },
      faults: [PAUSE],
      duration: '1s',
    },
    {
      'app.cjs': "setTimeout(() => require('node:net').createServer().listen(80), 500);",
      'job.cjs': "console.log('done');",
    },
  ),
  'exit-in-outage': search(
    36,
    {
      programs: { db: { run: './db.cjs' }, app: { run: './app.cjs' } },
      faults: { kill: ['db'] },
      duration: undefined,
    },
    {
      'db.cjs': "require('node:net').createServer((one) => one.resume()).listen(80);",
      'app.cjs': `let failures = 0;
        setInterval(() => require('node:net').connect(80, 'db', () => (failures = 0)).end()
          .on('error', () => ++failures > 6 && process.exit(1)), 5000);`,
    },
  ),
  // In these two, the limit of events does not allow the longer run that would decide.
  'still-stopping': run(
    { ...APP, max_events: 15, faults: [{ at: '500ms', stop: 'app' }] },
    app(`process.on('SIGTERM', () => {}); ${IDLE}`),
  ),
  'restart-undecided': run({ ...crashLoop.fields, max_events: 30 }, crashLoop.files),
  'check-ended-early': search(
    1,
    { ...APP, always: './rules.mjs', eventually: './rules.mjs', recovery_time: '5s', faults: {} },
    {
      'app.cjs': `let ticks = 0;
        setInterval(() => require('schism/observe').observe({ ticks: ++ticks }), 500);`,
      'rules.mjs': `export const always = { few: ({ app }) => !app.some((one) => one.ticks > 4) };
        export const eventually = { many: ({ app }) => app.some((one) => one.ticks > 6) };`,
    },
  ),
  'report-unread': run(APP, app(`console.log('schism: now {"role":"leader"}'); ${IDLE}`)),
  'unhandled-exception': run(
    APP,
    app(`process.on('uncaughtException', () => {}); ${IDLE}
      setTimeout(() => { throw new Error('no order'); }, 10);`),
  ),
  'value-only-in-code': run(
    { ...APP, always: './rules.mjs' },
    {
      'app.cjs': `const { observe } = require('schism/observe'); ${IDLE}
        observe({ started: true });
        process.on('SIGHUP', () => observe({ broken: true }));`,
      'rules.mjs': 'export const always = { whole: ({ app }) => !app.some((one) => one.broken) };',
    },
  ),
  'read-always-fails': run(SERVICE, {
    ...service("response.writeHead(response.req.url === '/' ? 200 : 500).end();"),
    'client.mjs': `export default async () => {
      for (const path of ['/', '/orders']) await (await fetch('http://app' + path)).text();
    };`,
  }),
  'write-invalid': run(failingWrite.fields, failingWrite.files),

  'history-no-read': operating([WRITE]),
  'history-writes-unread': operating([WRITE, "'read', 'y', async () => null"]),
  'history-no-read-after-fault': operating([WRITE, "'read', 'x', async () => 1"], {
    faults: [{ at: '800ms', kill: 'app' }],
  }),

  'no-saved': run(replicas({ workload: { adapter: './adapter.mjs', ...steps() } }), {
    'adapter.mjs': adapter.replace('saved: ', 'save: '),
  }),
  'order-unstated': run(replicas({ env: { BUG: 'own first' }, workload: { ordered: undefined } })),
};
