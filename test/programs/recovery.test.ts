/** The search notices a dead service, whatever its URLs, its clients' timeouts and its phases. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { coveredBy } from '../../sim/evidence/index.ts';
import { inconclusiveReasons } from '../../sim/evidence/inconclusive.ts';
import { find } from '../../sim/pipeline/index.ts';
import { openPrograms } from '../../sim/frontends/simulate/simulated.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { judgeTimeline } from '../helpers/timeline.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
let files = 0;

function file(text: string): string {
  const path = join(folder, `${files++}.mjs`);
  writeFileSync(path, `import http from 'node:http'; import net from 'node:net';\n${text}`);
  return path;
}

const db = {
  run: file(`net.createServer((one) => one.on('error', () => {}).pipe(one)).listen(1)`),
};

interface Case {
  /** What the service does with a request after it has lost its connection. */
  lost: string;
  /** What it does otherwise. `count` is the number of the request. */
  usual?: string;
  reconnectsMs?: number;
  timeoutMs?: number;
  method?: string;
  /** An expression for the path of call number `i`. */
  path?: string;
  more?: object;
}

async function targetOf({ lost, reconnectsMs = 1e6, timeoutMs = 1e6, ...rest }: Case) {
  const api = file(`let isLost = false, count = 0;
    const open = () => net.connect(1, 'db', () => (isLost = false)).on('error', () => {}).resume()
      .on('close', () => { isLost = true; setTimeout(open, ${reconnectsMs}); });
    open();
    http.createServer(({ url }, response) => {
      count++;
      if (isLost) { ${lost} } else { ${rest.usual ?? 'response.end();'} }
    }).listen(80);`);
  const client = file(`let i = 0; export default ({ unique }) => new Promise((done) => {
    const how = { method: '${rest.method ?? 'POST'}', signal: AbortSignal.timeout(${timeoutMs}) };
    const path = ${rest.path ?? `'orders/' + unique()`};
    http.request('http://api/' + path, how, (one) => one.resume())
      .on('error', () => {}).on('close', done).end();
  });`);
  const options = {
    programs: { db, api: { run: api, after: ['db'] } },
    client,
    clients: 1,
    faults: { break: ['db'] },
    checks: ['recovery', 'no-hang'],
    duration: '10s',
    machine: 'mild',
    ...rest.more,
  };
  const subject = await openPrograms(options, api);
  return { subject, seed: '1', strategy: 'timelines', hasConsecutiveSeeds: true };
}

/** Some failures count only if requests have succeeded before the first fault. */
const atUs = 3_000_000;

async function verdictOf(given: Case) {
  const { subject } = await targetOf(given);
  const { found, tally } = await judgeTimeline(subject, [
    { atUs, fault: { kind: 'break', nodes: ['db'] } },
  ]);
  const [reason] = found ? [] : inconclusiveReasons(subject.scenario, tally ?? {});
  if (reason?.code === 'stops-without-faults') return reason.message;
  expect(tally?.['fault break']).toBe(1);
  return found?.violation.message ?? 'passes';
}

const refuses = 'setTimeout(() => response.writeHead(503).end(), 2900);';
/** Asks the database, and goes on when it has replied. */
const asking = (then: string) => `const one = net.connect(1, 'db').end('?');
  one.on('error', () => response.writeHead(503).end()).on('data', () => { ${then} });`;
const asks = asking('response.end();');
const validating = (then: string) =>
  `if (count % 4) { ${then} } else response.writeHead(400).end();`;
const ends = { finally() {} };

slow.each<[string, Case, RegExp]>([
  ['fails slowly, each time for a new id', { lost: refuses }, /not recover.* still gets 503/],
  ['lets its clients time out', { lost: '', timeoutMs: 3000 }, /not recover.* gets no answer/],
  ['outlasts a long timeout', { lost: '', timeoutMs: 10_000 }, /not recover.* gets no answer/],
  [
    'has only served a login',
    { lost: '', timeoutMs: 3000, path: `i++ ? 'pay' : 'login'` },
    /POST .pay still gets no answer/,
  ],
  [
    'waits for its pool, and answers 500',
    { usual: asks, lost: refuses.replace('503', '500') },
    /gets 500/,
  ],
  [
    'reaches its database, and answers 500',
    { usual: asks, lost: asking(refuses.replace('503', '500')) },
    /gets 500/,
  ],
  [
    'answers 404 without asking its database',
    { usual: asks, lost: refuses.replace('503', '404'), method: 'GET', path: `'orders'` },
    /gets 404/,
  ],
  ['still rejects invalid input', { lost: validating(refuses) }, /gets 503/],
  [
    'no longer asks its database for a GET',
    { usual: asks, lost: '', timeoutMs: 3000, method: 'GET' },
    /GET .* gets no answer/,
  ],
  ['fails in a test with finally', { lost: refuses, more: ends }, /not recover.* gets 503/],
])('a service that %s fails, unless it reconnects', async (_, given, message) => {
  expect(await verdictOf(given)).toMatch(message);
  expect(await verdictOf({ ...given, reconnectsMs: 30_000 })).toBe('passes');
});

slow('a request that hangs fails a test with finally', async () => {
  expect(await verdictOf({ lost: '', more: ends })).toContain('has not answered POST /orders/');
});

slow('a GET on which clients give up may be a long poll', async () => {
  expect(await verdictOf({ lost: '', timeoutMs: 3000, method: 'GET' })).toBe('passes');
});

slow('a long poll may find its queue empty after a fault', async () => {
  expect(await verdictOf({ usual: asks, lost: asking(''), timeoutMs: 3000 })).toBe('passes');
});

slow('a destroyed replica need not listen', async () => {
  const api = { run: file('http.createServer((_, one) => one.end()).listen(80)'), count: 3 };
  const more = { programs: { api }, faults: { destroy: ['api'] } };
  const { subject } = await targetOf({ lost: '', more });
  const { found, tally } = await judgeTimeline(subject, [
    { atUs, fault: { kind: 'destroy', nodes: ['api-2'] } },
  ]);
  expect([found?.violation.message, tally?.['fault destroy']]).toEqual([undefined, 1]);
});

const isFull = `if (count < 3) response.end(); else ${refuses}`;

slow.each([{}, ends])('a service that stops without faults does not pass (%#)', async (more) => {
  expect(await verdictOf({ lost: isFull, usual: isFull, more })).toMatch(
    /even without any fault: POST .* still gets 503.*recoveryTime/,
  );
});

slow.each([{}, ends])('a rate limit of 15 minutes is waited for (%#)', async (more) => {
  const limited = (then: string) => `if (count < 11 || performance.now() > 900_000) { ${then} }
    else setTimeout(() => response.writeHead(429).end(), 20_000);`;
  const lost = limited(`setTimeout(() => response.writeHead(503).end(), count < 11 ? 0 : 20_000)`);
  const given = { lost, usual: limited('response.end();'), reconnectsMs: 2e6, more };
  expect(await verdictOf(given)).toMatch(/not recover.* still gets 503/);
  expect(await verdictOf({ ...given, reconnectsMs: 30_000 })).toBe('passes');
});

slow.each([
  [120_000, '90s', /not recover: 90 s after/],
  [120_000, '3m', /passes/],
  [30_000, '20s', /not recover: 20 s after/],
])(
  'a reconnect after %i ms with a recovery time of %s',
  async (reconnectsMs, recoveryTime, text) => {
    expect(await verdictOf({ lost: refuses, reconnectsMs, more: { recoveryTime } })).toMatch(text);
  },
);

slow('a slow answer is no hang within the recovery time', async () => {
  const given = { lost: 'setTimeout(() => response.end(), 120_000);' };
  expect(await verdictOf(given)).toContain('has not answered');
  expect(await verdictOf({ ...given, more: { recoveryTime: '3m' } })).toBe('passes');
});

slow.each<[string, string, Partial<Case>]>([
  ['holds a long poll', 'if (count < 3) response.end();', { timeoutMs: 3000 }],
  ['is often slow', 'if (count % 14 === 1) response.end();', { timeoutMs: 6000 }],
])('a service that %s, with or without faults, is not blamed', async (_, usual, rest) => {
  expect(await verdictOf({ lost: usual, usual, ...rest })).toBe('passes');
});

slow('a rare failure without faults does not excuse a dead service', async () => {
  const usual = 'response.writeHead(count % 9 ? 200 : 503).end();';
  expect(await verdictOf({ lost: refuses, usual })).toContain('does not recover');
});

slow('a run goes on until a server that drains after SIGTERM is replaced', async () => {
  const api = file(`const server = http.createServer((_, one) => setTimeout(() => one.end(), 900));
    process.on('SIGTERM', () => server.close());
    server.listen(80);`);
  const client = file(`export default async () => {
    for (;;) await new Promise((done, fail) =>
      http.get('http://api/', (one) => one.resume().on('close', done)).on('error', fail));
  };`);
  const options = {
    programs: { api: { run: api } },
    client,
    faults: { stop: ['api'] },
    checks: ['recovery'],
    skip: ['programs/stops-in-time'],
  };
  const stop = {
    atUs,
    fault: { kind: 'stop', nodes: ['api'], graceUs: 10_000_000, restartUs: 1_000_000 },
  } as const;
  const { found, tally } = await judgeTimeline(await openPrograms(options, api), [stop]);
  expect(found).toBeNull();
  expect(tally?.['fault kill']).toBe(1);
  expect(coveredBy(tally ?? {}).checks?.['service/recovery']).toEqual({ held: 1 });
});

slow('a failure that begins long after its fault is shrunk too', async () => {
  const lost = `globalThis.since ??= Date.now();
    setTimeout(() => response.writeHead(Date.now() - since > 70_000 ? 503 : 200).end(), 2900);`;
  const target = await targetOf({ lost, more: { duration: '150s' } });
  const { shortest } = await find(target, { runs: 4, shrink: { budget: 50_000 } });
  const [found, shrunk] = [shortest?.found, shortest?.failure].map((one) => one?.timeline?.faults);
  expect(shrunk).toHaveLength(1);
  expect(shrunk?.[0]?.atUs).toBeLessThan(found?.[0]?.atUs ?? 0);
});
