/** A synchronous call on a faulty disk takes its time, and its process waits for it. */
import { expect, test } from 'vitest';
import { slow } from '../../helpers/slow.ts';
import { runPrograms } from '../run-programs.ts';

const PRELUDE = `
  import fs from 'node:fs';
  import dgram from 'node:dgram';
  import { nowMs, observe } from 'schism/observe';
  const now = () => Date.now() - Date.UTC(2026, 0, 1);
  const file = fs.openSync('/data/log', 'a');
  const sync = () => { fs.writeSync(file, 'x'); fs.fsyncSync(file); };
  const socket = dgram.createSocket('udp4');
  socket.bind(7000);`;

const SLOW = { at: '1s', for: '3s', disk: { nodes: 'one', problem: 'slow', by: '1s' } };
const failpoint = { nodes: 'one', before: 'write', effect: 'stall' };
const STALL = { at: '1s', for: '1s', failpoint };

const LISTENER = `socket.on('message', (text) => console.log(text + ' at ' + now()));`;

/** `one` runs the code at 1.5 s. `two` prints each datagram with the time of its arrival. */
async function saidBy(code: string, faults: object[], rest: object = {}): Promise<string[]> {
  const one = `${PRELUDE}
    if (now() > 0) console.log('finds ' + fs.readdirSync('/data') + ' at ' + now());
    else setTimeout(() => { ${code} }, 1500);`;
  const network = { latency_ms: 10, shape: 'fixed' };
  const scenario = { faults, machine: 'mild', network_assumptions: network, ...rest };
  const { said, violation } = await runPrograms({ one, two: PRELUDE + LISTENER }, scenario);
  return violation === null ? [...said] : [...said, violation];
}

test.each([
  ['a slow disk', SLOW],
  ['a failpoint', STALL],
])('%s moves the clocks, and no timer or message comes sooner', async (_, fault) => {
  const code = `
    setTimeout(() => console.log('timer at ' + now()), 100);
    sync();
    console.log(now(), Math.floor(performance.now()), Math.floor(nowMs()));
    socket.send('sent', 7000, 'two');`;
  expect(await saidBy(code, [fault])).toEqual([
    'one: 2500 2500 2500',
    'one: timer at 2500',
    'two: sent at 2510',
  ]);
});

test('each sync takes its time until the fault ends, and messages keep pace', async () => {
  const code = `
    (async () => {
      for (let i = 0; i < 4; i++) {
        sync();
        await new Promise((sent) => socket.send(String(now()), 7000, 'two', sent));
      }
    })();`;
  const times = (await saidBy(code, [SLOW])).map((line) => line.match(/\d+/g)?.map(Number));
  expect(times.map((pair) => pair?.[0])).toEqual([2500, 3501, 4000, 4000]);
  for (const [sent = 0, arrived = 0] of times as number[][]) {
    expect(arrived - sent).toBeGreaterThanOrEqual(10);
    expect(arrived - sent).toBeLessThanOrEqual(11);
  }
});

slow('a kill during the call keeps nothing that follows it', async () => {
  const code = `sync(); fs.writeFileSync('/data/later', '');`;
  const kill = (at: string) => [SLOW, { at, for: '100ms', kill: 'one' }];
  expect(await saidBy(code, kill('2s'))).toEqual(['one: finds log at 2100']);
  expect(await saidBy(code, kill('3s'))).toEqual(['one: finds later,log at 3100']);
});

slow('a process exits only when its call has returned', async () => {
  const code = `sync(); fs.writeFileSync('/data/later', ''); process.exit(1);`;
  const programs = { one: { run: './one.ts', restart: '100ms' }, two: { run: './two.ts' } };
  expect(await saidBy(code, [SLOW], { programs })).toEqual(['one: finds later,log at 2600']);
});

slow('a heal ends a call, unless it is unforeseen', async () => {
  const code = `sync(); socket.send(String(now()), 7000, 'two');`;
  const { for: _, ...lasting } = SLOW;
  const [timed, awaited] = [{ at: '2s' }, { when: 'event 4', after: '1s' }];
  const healed = (trigger: object) => saidBy(code, [lasting, { ...trigger, heal: 'disks' }]);
  expect(await healed(timed)).toEqual(['two: 2000 at 2010']);
  expect(await healed(awaited)).toEqual(['two: 2500 at 2510']);
});

/** `one` has 500 ms for its work, and `two` must not hear of it later. */
async function violationOf(work: string): Promise<string | null> {
  const files = {
    one: `${PRELUDE}
      setTimeout(() => {
        const until = now() + 500;
        const send = () => socket.send(String(until), 7000, 'two');
        ${work}
        observe({ at: Math.floor(nowMs()) });
      }, 1500);`,
    two: `${PRELUDE} socket.on('message', (until) => observe({ isLate: now() > Number(until) }));`,
    rules: `export const always = {
      'in time': ({ two }) => two.every(({ isLate }) => !isLate),
      'not ahead': ({ one }, { nowMs }) => one.every(({ at = 0 }) => at <= nowMs),
    };`,
  };
  const programs = { one: { run: './one.ts' }, two: { run: './two.ts' } };
  return (await runPrograms(files, { programs, always: './rules.ts', faults: [SLOW] })).violation;
}

slow('a deadline holds if it is checked after the sync, and not if before', async () => {
  expect(await violationOf('sync(); if (now() < until - 100) send();')).toBeNull();
  expect(await violationOf('if (now() < until - 100) { sync(); send(); }')).toContain('in time');
});
