/** What differs on any day in production: pids, ports, the order of replies, and clocks. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { simulate } from '../../sim/index.ts';
import { firstSeedNear, isMild } from '../../sim/search/shapes.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { needsLinux } from '../helpers/needs.ts';
import { slow } from '../helpers/slow.ts';
import { runPrograms } from '../programs/run-programs.ts';

const folder = temporaryFolder();

function file(name: string, text: string): string {
  const path = join(folder, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  return path;
}

/** The result of a search from seed 1, whose programs observe `isWrong`. */
function searched(options: Parameters<typeof simulate>[0]): Promise<unknown> {
  return simulate({
    always: { right: ({ app = [] }) => app.every(({ isWrong }) => isWrong !== true) },
    duration: '2s',
    seed: 1,
    maxFailures: 1,
    out: folder,
    ...options,
  }).then(
    () => 'passed',
    (error: unknown) => error,
  );
}

const FAILED = { verdict: { outcome: 'failed' } };

describe('staggered starts', () => {
  const machine = { staggered_starts: true };
  const app = `import { observe } from 'schism/observe';
    observe({ name: process.pid + '-' + Date.now() });
    console.log(Date.now() % 1000);
    setInterval(() => {}, 500);`;

  slow.each([{}, { after: ['job'] }])('hold at a start and a restart, with %j', async (more) => {
    const programs = { job: { run: './job.ts' }, app: { run: './app.ts', count: 2, ...more } };
    const faults = [{ at: '1s', for: '1s', kill: ['app-1', 'app-2'] }];
    const { said } = await runPrograms({ app, job: '' }, { programs, faults, machine });
    const [a = 0, b = 0, c = 0, d = 0] = said.map((line) => Number(line.split(' ')[1]));
    expect([b - a, d - c]).toEqual([3, 3]);
  });

  slow('make names differ, and rules wait for the last instance', async () => {
    const options: Parameters<typeof simulate>[0] = {
      programs: { app: { run: file('named.mjs', app), count: 3 } },
      always: { unique: ({ app: all = [] }) => new Set(all.map(({ name }) => name)).size === 3 },
      faults: {},
      runs: 2,
    };
    expect(await searched(options)).toMatchObject(FAILED);
    expect(await searched({ ...options, machine })).toBe('passed');
  });

  slow('are in some runs of a search, unless the test forbids them', async () => {
    const options: Parameters<typeof simulate>[0] = {
      programs: { app: { run: file('named.mjs', app), count: 2 } },
      always: { same: ({ app: all = [] }) => new Set(all.map(({ name }) => name)).size < 2 },
      faults: {},
      runs: 4,
    };
    expect(await searched(options)).toMatchObject(FAILED);
    expect(await searched({ ...options, machine: { staggered_starts: false } })).toBe('passed');
  });
});

describe('a restarted process', () => {
  const faults = [{ at: '1s', for: '1s', kill: 'app' }];
  const app = `import { createSocket } from 'node:dgram';
    import { createServer } from 'node:net';
    const tcp = createServer().listen(0);
    const udp = createSocket('udp4').bind(0);
    setTimeout(() => console.log(process.pid, tcp.address().port, udp.address().port), 100);`;

  async function changedNumbers(rest: object): Promise<boolean[]> {
    const { said } = await runPrograms({ app }, { faults, ...rest });
    const [first = [], second = []] = said.map((line) => line.split(' ').slice(1));
    return second.map((number, i) => number !== first[i]);
  }

  slow.each([
    [{}, [false, false, false]],
    [{ new_pids: true }, [true, false, false]],
    [{ new_ports: true }, [false, true, true]],
  ])('gets another pid, TCP port and UDP port under %j: %j', async (machine, changed) => {
    expect(await changedNumbers({ machine })).toEqual(changed);
  });

  slow('gets other ports as an executable too', async () => {
    needsLinux();
    const programs = { app: { run: './app.ts', runtime: 'node' } };
    const machine = { new_ports: true };
    expect(await changedNumbers({ programs, machine })).toEqual([true, true, true]);
  });

  slow('fails if it needs its old pid, which a package has read while loading', async () => {
    file('package.json', '{}');
    file('node_modules/identity/index.js', 'exports.me = process.pid;');
    const locking = (name: string, isLockedOut: string) => {
      const text = `import * as fs from 'node:fs';
        import { me } from 'identity';
        import { observe } from 'schism/observe';
        function isAlive(pid) {
          try { return process.kill(pid, 0); } catch { return false; }
        }
        const owner = (fs.existsSync('lock') && Number(fs.readFileSync('lock', 'utf8'))) || me;
        observe({ isWrong: ${isLockedOut} });
        fs.writeFileSync('lock', String(me));
        setInterval(() => {}, 500);`;
      const programs = { app: { run: file(name, text) } };
      return { programs, faults: { kill: true }, runs: 6 };
    };
    const wrong = locking('same-pid.mjs', 'owner !== me');
    const error = await searched(wrong);
    expect(error).toMatchObject(FAILED);
    expect(String(error).match(/new_p\w+/g)).toEqual(['new_pids']);
    expect(await searched({ ...wrong, machine: { new_pids: false } })).toBe('passed');
    expect(await searched(locking('any-pid.mjs', 'owner !== me && isAlive(owner)'))).toBe('passed');
  });
});

describe('mild runs', () => {
  test('begin a search, with seed 1 or none, if its model has `delay`', () => {
    for (const seed of [1, firstSeedNear(123_456)]) {
      const mild = [0, 1, 2].map((run) => isMild(String(seed + run), { delay: ['app'] }));
      expect(mild).toEqual([true, true, false]);
      expect(isMild(String(seed), { kill: ['app'], clock: ['app'] })).toBe(false);
    }
  });

  /** A kill, a break or a jump of a clock would end the client with an uncaught error. */
  function asking(name: string, onReply: string): Promise<unknown> {
    const server = `import { createServer } from 'node:http';
      createServer((_, response) => response.end(String(Date.now()))).listen(80);`;
    const app = `import { observe } from 'schism/observe';
      let asked = 0;
      let newest = 0;
      setInterval(async () => {
        const number = ++asked;
        const before = Date.now();
        const time = Number(await (await fetch('http://time')).text());
        const skew = Math.max(before - time, time - Date.now());
        if (skew > 80) throw new Error('a clock has jumped');
        observe({ isWrong: ${onReply} });
        newest = number;
      }, 60);`;
    return searched({
      programs: { time: { run: file('time.mjs', server) }, app: { run: file(name, app) } },
      faults: ['kill', 'break', 'delay', 'clock'],
      machine: 'mild',
      runs: 2,
    });
  }

  const WRONG = { verdict: { failures: [{ invariant: 'always/right' }] } };

  slow('let a reply overtake another', async () => {
    expect(await asking('in-order.mjs', 'number < newest')).toMatchObject(WRONG);
  });

  slow('set clocks slightly wrong, before any other fault', async () => {
    expect(await asking('exact.mjs', 'skew > 0')).toMatchObject(WRONG);
  });

  slow('take no fault from a search of two runs', async () => {
    const run = file(
      'polling.mjs',
      `import { createServer } from 'node:http';
      createServer((_, response) => response.end()).listen(80);
      setInterval(() => fetch('http://app-1').catch(() => {}), 100);`,
    );
    const programs = { app: { run, count: 2 } };
    const faults = ['kill', 'delay'] as const;
    const result = await simulate({ programs, faults, seed: 1, runs: 2, out: folder });
    expect(result).toMatchObject({ covered: { runs: 2, faults: { kill: expect.any(Number) } } });
  });
});

slow.each([{}, { runtime: 'node' }])('no fault moves `nowMs` of a program with %j', async (how) => {
  if ('runtime' in how) needsLinux();
  const app = `import { nowMs } from 'schism/observe';
    setTimeout(() => console.log(Math.round(nowMs() / 500) * 500), 2000);`;
  const faults = [
    { at: '500ms', 'clock-step': { nodes: 'app', by: '-30s' } },
    { at: '1s', for: '1s', kill: 'app' },
    { at: '1500ms', 'clock-drift': { nodes: 'app', ppm: 1_000_000 } },
  ];
  const programs = { app: { run: './app.ts', ...how } };
  // The process starts again at 2 s, and its timer runs at twice the speed.
  expect((await runPrograms({ app }, { programs, faults })).said).toEqual(['app: 3000']);
});
