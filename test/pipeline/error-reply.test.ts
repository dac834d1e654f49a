/** A search with `error-reply` finds code that mishandles an error, and passes right code. */
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { simulate } from 'schism';
import { redis } from 'schism/stand-ins';
import { expect, test } from 'vitest';
import { faultText, type TimedFault } from '../../sim/faults/index.ts';
import { errorReplyKinds } from '../../sim/faults/kinds/error-replies.ts';
import { shapeProblems } from '../../sim/scenario/index.ts';
import { simpler } from '../../sim/shrink/timed/simpler-timelines.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { run as runExample, search as searchExample } from '../reasons/example.ts';
import { brief, called, inFolder } from './table/results.ts';

const folder = temporaryFolder();
const limits = { duration: '3s', seed: 1, runs: 12, maxFailures: 1 } as const;

function file(name: string, text: string): string {
  writeFileSync(join(folder, name), `import { observe } from 'schism/observe';\n${text}`);
  return join(folder, name);
}

const bank = file(
  'bank.mjs',
  `import { createServer } from 'node:http';
  const paid = new Set();
  createServer(({ url, method }, response) => {
    observe({ isTwice: method === 'POST' && paid.has(url) });
    paid.add(url);
    response.end();
  }).listen(80);`,
);
const shop = file(
  'shop.mjs',
  `for (let id = 0; ; ) {
    const response = await fetch('http://bank/' + id, { method: 'POST', body: '5' });
    await response.text();
    if (!process.env.RETRIES.includes(response.status)) id++;
    await new Promise((resolve) => setTimeout(resolve, 200));
  }`,
);

function pay(RETRIES: string, faults: object = { 'error-reply': true }) {
  const run = () =>
    simulate({
      programs: { bank: { run: bank }, shop: { run: shop, env: { RETRIES } } },
      always: { once: (all) => all.bank.every(({ isTwice }) => !isTwice) },
      faults,
      strict: true,
      ...limits,
    });
  return inFolder(folder, () => called(run));
}

slow('a retry after 502 or 504 pays twice, and one after 429 or 503 does not', async () => {
  const wrong = await pay('429 502 503 504');
  expect(wrong.verdict?.failures, wrong.text).toMatchObject([{ invariant: 'always/once' }]);
  const right = await pay('429 503');
  expect(right.outcome, right.text).toBe('passed');
});

slow('a test in which no request can be hit has a gap', async () => {
  const { verdict } = await pay('', { 'error-reply': ['shop'], pause: true });
  expect(verdict).toMatchObject({
    outcome: 'inconclusive',
    reasons: [{ code: 'fault-hit-nothing' }],
  });
});

const slowBank = file(
  'slow-bank.mjs',
  `import { createServer } from 'node:http';
  const charges = {};
  createServer(async ({ url, method }, response) => {
    if (method === 'POST') {
      await new Promise((resolve) => setTimeout(resolve, 300));
      charges[url] = process.env.IDEMPOTENT ? 1 : (charges[url] ?? 0) + 1;
    }
    observe({ isTwice: charges[url] > 1 });
    response.end(String(charges[url] ?? 0));
  }).listen(80);`,
);
file('once.mjs', 'export const always = { once: ({ bank }) => !bank[0]?.isTwice };');
file(
  'looking.mjs',
  `let order = 0;
  const call = async (method) => (await fetch('http://bank/' + order, { method })).json();
  export default async () => {
    if ((await call('GET')) === 0)
      await call('POST').catch(async () => (await call('GET')) || call('POST'));
    order++;
  };`,
);

slow.each([
  [{ http: 504, early: true, skip: 1 }, '', 'failed always/once'],
  [{ http: 504, early: true, skip: 1 }, 'yes', 'passed'],
  [{ http: 504, skip: 1 }, '', 'passed'],
  [{ http: 429 }, '', 'passed'],
])(
  'a client looks before it retries after %j, idempotent: %j',
  async (how, IDEMPOTENT, outcome) => {
    const scenario = {
      programs: { bank: { run: slowBank, env: { IDEMPOTENT } } },
      client: './looking.mjs',
      clients: 1,
      checks: ['no-exit', 'no-hang'],
      always: './once.mjs',
      faults: [{ at: '0s', for: '1s', 'error-reply': { nodes: 'bank', count: 1, ...how } }],
      duration: '2s',
    };
    expect(brief(await inFolder(folder, runExample(scenario)))).toBe(outcome);
  },
);

const counter = file(
  'counter.mjs',
  `import { connect } from 'node:net';
  const socket = connect(6379, 'db').resume();
  const both = 'INCR a\\r\\nINCR b\\r\\n';
  for (let i = 0; i < 10; i++) {
    socket.write(process.env.MULTI ? 'MULTI\\r\\n' + both + 'EXEC\\r\\n' : both);
    await new Promise((resolve) => setTimeout(resolve, 200));
  }`,
);

slow.each([
  ['', 'failed'],
  ['yes', 'passed'],
])('Redis refuses half a pipeline, but not half a transaction: %j', async (MULTI, outcome) => {
  const run = () =>
    simulate({
      programs: { db: redis(), counter: { run: counter, env: { MULTI } } },
      finally: async ({ db }) => (await db.get('a')) === (await db.get('b')),
      faults: ['error-reply'],
      ...limits,
    });
  const result = await inFolder(folder, () => called(run));
  expect(result.outcome, result.text).toBe(outcome);
});

slow("the count of refused commands leaves out a library's probes", async () => {
  const prober = file(
    'prober.mjs',
    `import { connect } from 'node:net';
    connect(6379, 'db').resume().write('HELLO 4\\r\\nINCR a\\r\\nSET a b\\r\\nINCR a\\r\\n');`,
  );
  const programs = { db: redis(), app: { run: prober, after: ['db'] } };
  const { covered } = await simulate({ programs, faults: [], ...limits, runs: 1 });
  expect(covered.excused?.refusals).toEqual([{ program: 'db', refused: 1, answered: 3 }]);
});

test('a wrong field of the fault is named', () => {
  const wrong = { nodes: 'db', http: 500, count: 0 };
  const problems = shapeProblems(errorReplyKinds['error-reply'].form.schema, wrong);
  expect(problems).toMatchObject([
    { path: ['http'], message: 'expected one of 503, 429, 502, 504, found 500' },
    { path: ['count'], message: 'expected at least 1, found 0' },
  ]);
});

const locker = file(
  'locker.mjs',
  `import pg from ${JSON.stringify(resolve('node_modules/pg/lib/index.js'))};
  const db = new pg.Client('postgres://app@db/app');
  await db.connect();
  await new Promise((resolve) => setTimeout(resolve, 500));
  await db.query('select pg_advisory_lock(1)').catch((error) => {
    if (!process.env.RETRIES || error.code !== '57014') throw error;
    return db.query('select pg_advisory_lock(1)');
  });
  await db.query('select now()').catch(() => {});`,
);

const looper = file(
  'looper.mjs',
  `import pg from ${JSON.stringify(resolve('node_modules/pg/lib/index.js'))};
  const db = new pg.Client('postgres://app@db/app');
  await db.connect();
  setInterval(() => db.query('select pg_advisory_lock(1)').catch((error) => {
    if (!process.env.RETRIES) throw error;
  }), 100);`,
);

slow.each([
  [{ locks: true }, '', 'failed programs/no-uncaught-error'],
  [{ locks: true }, 'yes', 'passed'],
  [{}, '', 'passed'],
])('an advisory lock under %j, with a retry: %j', async (how, RETRIES, outcome) => {
  const scenario = {
    programs: { db: { run: 'postgres' }, app: { run: locker, env: { RETRIES }, after: ['db'] } },
    faults: [{ at: '0s', for: '2s', 'error-reply': { nodes: 'db', count: 1, ...how } }],
    duration: '3s',
  };
  expect(brief(await inFolder(folder, runExample(scenario)))).toBe(outcome);
});

slow.each([
  ['', 'failed'],
  ['yes', 'passed'],
])(
  'a search cancels an advisory lock too; with the retry %j it has %s',
  async (RETRIES, outcome) => {
    const app = { run: looper, env: { RETRIES }, after: ['db'] };
    const scenario = {
      programs: { db: { run: 'postgres' }, app },
      faults: ['error-reply'],
      duration: '2s',
    };
    expect(await inFolder(folder, searchExample(8, scenario))).toMatchObject({ outcome });
  },
);

test('a story tells only the hits', () => {
  const fault = { kind: 'error-reply', nodes: ['bank'] };
  expect(faultText(fault, 2)).toBeNull();
  expect(faultText({ ...fault, hit: { caller: 'shop', answer: 502 } }, 2)).toBe(
    'a gateway answers shop with 502, though bank has handled the request',
  );
});

test('the shrinker tries one error, and the default answer', () => {
  const timeline = (more: object) => {
    const fault: object = { kind: 'error-reply', nodes: ['db'], ...more };
    return [{ atUs: 0, fault } as TimedFault];
  };
  const candidates = [...simpler(timeline({ http: 502 }), [], [])];
  expect(candidates).toContainEqual(timeline({ http: 502, count: 1 }));
  expect(candidates).toContainEqual(timeline({}));
});
