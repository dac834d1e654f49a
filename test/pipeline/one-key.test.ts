/** One bug has one key, two bugs have two, and an accepted crash hides nothing behind it. */
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { simulate } from 'schism';
import { expect } from 'vitest';
import { isFormerKey, type KnownFailure } from '../../sim/engine/index.ts';
import { openPrograms } from '../../sim/frontends/simulate/simulated.ts';
import type { Verdict } from '../../sim/pipeline/index.ts';
import type { Programs } from '../../sim/programs/cluster/index.ts';
import { runScenario } from '../../sim/trace/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const SEEDS = ['1', '2', '3', '4', '5', '6'];
const CRASH = 'programs/no-uncaught-error';
const folder = temporaryFolder();

function file(name: string, text: string): string {
  const path = join(folder, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  return path;
}

file('package.json', '{}');
file('node_modules/driver/package.json', '{ "name": "driver" }');
file(
  'node_modules/driver/index.js',
  `class Client extends require('node:events') {}
  exports.createClient = () => new Client();
  const text = () => process.env.TEXT ?? (Math.random() < 0.5 ? 'busy' : 'full');
  const send = () => new Promise((_, reject) => setTimeout(function parse() {
    reject(new Error(text()));
  }));
  exports.send = send;
  exports.lock = () => setTimeout(async function renew() { await send(); });
  exports.watch = () => setTimeout(async function poll() { await send(); });
  exports.Pool = class Pool { take() { return new Client(); } };`,
);

// The seed chooses the text of each error, the values, the callers and the sleeps.
const run = file(
  'app.mjs',
  `import assert from 'node:assert/strict';
  import { Socket } from 'node:net';
  import { setTimeout as sleep } from 'node:timers/promises';
  import { createClient, lock, Pool, send, watch } from 'driver';
  import { observe } from 'schism/observe';
  const pick = (...all) => all[Math.floor(Math.random() * all.length)];
  const failure = () => new Error(process.env.TEXT ?? pick('reset', 'refused', 'closed'));
  const fail = (emitter) => process.nextTick(() => emitter.emit('error', failure()));
  const check = (credits) => assert.equal(credits, 10);
  const never = () => (observe({ works: false }), new Promise(() => {}));
  const pool = new Pool();
  const read = () => pool.take();
  const write = () => pool.take();
  const save = async () => { await send(); };
  const refuse = async () => { throw new Error(process.env.BUGS); };
  const work = async () => { await refuse(); };
  const bugs = {
    count: async () => { await save('count'); },
    lease: async () => { await save('lease'); },
    order: () => void save('order'),
    audit: () => void save('audit'),
    ping: () => void send('ping'),
    quit: () => void send('quit'),
    get: () => void send('get').then(() => {}),
    set: () => void send('set').then(() => {}),
    lock,
    watch,
    overdrawn: work,
    unknown: work,
    connect() {},
    migrate() {},
    feed: () => fail(new Socket()),
    store: () => fail(new Socket()),
    cache: () => fail(createClient()),
    queue: () => fail(createClient()),
    pool: () => fail(pick(read, write)()),
    loss: () => check(pick(7, 8, 9)),
    double: () => check(pick(11, 12)),
    greeting: async () => await never('greeting'),
    reply: async () => await never('reply'),
    rejection: () => Promise.reject(new Error('reset')),
    leak: () => setTimeout(observe, 10, { works: false }),
    reconnect() {
      observe({ works: false });
      createClient().emit('error', failure());
      observe({ works: true });
    },
    caught: () => assert.throws(() => createClient().emit('error', failure())),
    exit: () => process.exit(3),
  };
  (async () => { for (;;) await sleep(pick(500, 60_000)); })();
  observe({ works: true });
  const strike = () => process.env.BUGS.split(' ').map((name) => void bugs[name]());
  for (const ms of [1000, 1100, 1200]) setTimeout(strike, ms);
  async function main() {
    if (process.env.BUGS === 'connect') await send('connect');
    if (process.env.BUGS === 'migrate') await send('migrate');
  }
  await main();`,
);

const server = file(
  'server.mjs',
  "import './app.mjs'; import http from 'node:http'; http.createServer().listen(80);",
);

const eventually = { works: ({ app = [] }: Programs) => app.some((one) => one['works']) };

function optionsWith(BUGS: string, known: readonly KnownFailure[] = [], env = {}) {
  return { programs: { app: { run, env: { BUGS, ...env } } }, eventually, known, duration: '4s' };
}

async function runsWith(...given: Parameters<typeof optionsWith>) {
  const subject = await openPrograms(optionsWith(...given), run);
  return SEEDS.map((seed) => runScenario(subject.prepare(seed)));
}

/** The distinct keys of the failures that are not accepted; `passes` for a run without one. */
async function keysOf(...given: Parameters<typeof optionsWith>): Promise<unknown[]> {
  const keys = (await runsWith(...given)).map(({ violation }) =>
    violation === null || violation.isKnown ? 'passes' : violation.key,
  );
  return [...new Set(keys)];
}

async function entryFor(bug: string): Promise<KnownFailure> {
  const [first] = await runsWith(bug);
  return { invariant: first?.violation?.invariant ?? '', key: first?.violation?.key };
}

slow.each([
  ['feed', 'store'],
  ['cache', 'queue'],
  ['pool', 'cache'],
  ['feed', 'rejection'],
  ['count', 'lease'],
  ['order', 'audit'],
  ['ping', 'quit'],
  ['get', 'set'],
  ['lock', 'watch'],
  ['overdrawn', 'unknown'],
  ['connect', 'migrate'],
  ['loss', 'double'],
  ['greeting', 'reply'],
])('the entry for %s accepts it with every seed, and never %s', async (one, other) => {
  const entry = await entryFor(one);
  expect(await keysOf(one)).toEqual([entry.key]);
  expect(await keysOf(one, [entry])).toEqual(['passes']);
  expect(await keysOf(other, [entry])).toEqual([(await entryFor(other)).key]);
});

slow('keys of version 0.9.0 still match', async () => {
  const key = 'app: Error: reset in failure';
  const [first] = await runsWith('pool', [{ invariant: CRASH, key }], { TEXT: 'reset' });
  const present = first?.violation ?? {};
  expect(present).toMatchObject({
    key: 'app: no error listener on the Client made by driver',
    isKnown: true,
  });
  expect(isFormerKey({ key }, present)).toBe(true);
  // Today, that key belongs to another crash with the same error.
  expect(isFormerKey({ key, formerKey: key }, present)).toBe(false);
});

slow('the key of a rejection in version 0.10.0 still matches', async () => {
  const key = 'app: Error: busy in parse';
  const [first] = await runsWith('lock', [{ invariant: CRASH, key }], { TEXT: 'busy' });
  const present = first?.violation ?? {};
  expect(present).toMatchObject({
    key: 'app: unhandled rejection in renew of driver',
    formerKey: key,
    isKnown: true,
  });
  expect(isFormerKey({ key, formerKey: key }, present)).toBe(true);
});

slow.each(['feed', 'rejection', 'loss'])('with `continue`, a process survives %s', async (bug) => {
  const known = [{ ...(await entryFor(bug)), continue: true }];
  for (const { violation, world } of await runsWith(bug, known)) {
    expect(violation).toBeNull();
    expect(world.known?.entries).toEqual([0]);
  }
  expect(await keysOf(`leak ${bug}`, known)).toEqual(['returned false; true before']);
  // Another error of the same tick still ends it.
  expect(await keysOf(`store ${bug}`, known)).toEqual([(await entryFor('store')).key]);
});

slow('an accepted emitter acts as if it had a listener, and any other still throws', async () => {
  const known = [{ ...(await entryFor('reconnect')), continue: true }];
  for (const { violation } of await runsWith('reconnect caught', known)) {
    expect(violation).toBeNull();
  }
});

slow.each([
  [CRASH, []],
  ['service/no-exit', ['no-exit']],
] as const)('a supervised server survives what %s accepts', async (invariant, checks) => {
  const known = [{ invariant, key: (await entryFor('feed')).key, continue: true }];
  const app = { run: server, env: { BUGS: 'feed' }, restart: { after: '1s', only: 'start' } };
  const client = file('client.mjs', 'export default () => {};');
  const programs = { app };
  const options = { programs, known, duration: '4s', ...(checks.length > 0 && { checks, client }) };
  const { violation, world } = runScenario((await openPrograms(options, run)).prepare('1'));
  expect(violation).toBeNull();
  expect(world.known?.entries).toEqual([0]);
});

slow('an exit that cannot be survived ends its run as known', async () => {
  const [first] = await runsWith('exit', [{ invariant: CRASH, message: '3', continue: true }]);
  expect(first?.violation).toMatchObject({ invariant: CRASH, isKnown: true });
});

interface Failed {
  readonly message?: string;
  readonly verdict?: Verdict;
}

function search(options: ReturnType<typeof optionsWith>, more = {}): Promise<Failed> {
  const limits = { seed: 1, runs: 4, recoveryTime: '3s', out: join(folder, 'out') };
  return simulate({ ...options, faults: ['pause'], ...limits, ...more }).then(
    () => ({}),
    (error: unknown) => error as Failed,
  );
}

slow('the search looks behind a crash only if `known` asks for it', async () => {
  const { verdict, message = '' } = await search(optionsWith('pool leak'));
  expect(
    verdict?.failures.map((one) => one.invariant),
    message,
  ).toEqual([CRASH]);
  expect(verdict?.failures.map((one) => one.lacksHandler)).toEqual([true]);
  expect(message).toContain('made by driver", continue: true }');
  const known = [{ ...(await entryFor('pool')), continue: true }];
  const behind = await search(optionsWith('pool leak', known));
  expect(behind.message).toContain('Schism kept a process alive after this crash');
  expect(behind.verdict?.failures.map((one) => one.invariant)).toEqual(['eventually/works']);
});

slow('a handler that dies of a defect is not also blamed for a hang', async () => {
  const source = `import http from 'node:http';
    http.createServer(async (request, response) => response.end(request.user.name)).listen(80);`;
  const programs = { app: { run: file('defect.mjs', source), restart: '1s' } };
  const client = file('caller.mjs', "export default () => fetch('http://app/').catch(() => {});");
  const options = { programs, client, faults: [], duration: '4s', out: join(folder, 'out') };
  const failed = await simulate({ ...options, seed: 1, runs: 4 }).catch((error: unknown) => error);
  const { verdict, message } = failed as Failed;
  expect(verdict?.failures.map((one) => one.invariant)).toEqual([CRASH]);
  expect(message).not.toContain('continue: true');
});

slow('in `finally`, an accepted loss hides no double of the same run', async () => {
  const balances = { a0: 9, a1: 11 };
  function check(): void {
    assert.deepEqual(balances, { a0: 10, a1: 10 });
  }
  const wide = 'assert.deepEqual(balances, { a0: 10, a1: 10 })';
  const accepting = async (key: string) => {
    const options = optionsWith('leak', [{ invariant: 'finally/passes', key }]);
    const { verdict } = await search(options, { eventually: {}, finally: check, maxFailures: 1 });
    return verdict?.failures ?? [];
  };
  expect(await accepting(`${wide}; too low`)).toMatchObject([
    { key: `${wide}; too high`, message: 'balances.a1 is 11, but should be 10' },
  ]);
  expect(await accepting(wide)).toEqual([]);
});
