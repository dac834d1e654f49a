/** Ordinary programs run with simulated time, randomness, network and disk. */
import { expect, test } from 'vitest';
import { runPrograms } from './run-programs.ts';
import { slow } from '../helpers/slow.ts';

const server = `
import http from 'node:http';
let count = 0;
http.createServer((request, response) => {
  response.end(JSON.stringify({ path: request.url, count: ++count }));
}).listen(80);`;

test('ticks, promises and immediates happen in the order of Node', async () => {
  const { said } = await runPrograms({
    one: `
      setImmediate(() => console.log('immediate'));
      Promise.resolve().then(() => console.log('promise'));
      process.nextTick(() => console.log('tick'));
      setTimeout(() => console.log('timer', Date.now() - start), 20);
      const start = Date.now();
      console.log('first');`,
  });
  const order = ['first', 'tick', 'promise', 'immediate', 'timer 20'];
  expect(said).toEqual(order.map((word) => `one: ${word}`));
});

test('a client fetches from a server by the name of its host', async () => {
  const client = `
    for (let i = 0; i < 2; i++) {
      const response = await fetch('http://server/x?i=' + i);
      console.log(response.status, await response.text());
    }`;
  const { said } = await runPrograms({ server, client });
  expect(said).toEqual([
    'client: 200 {"path":"/x?i=0","count":1}',
    'client: 200 {"path":"/x?i=1","count":2}',
  ]);
});

test('a closed port refuses a connection, and an unknown host is not found', async () => {
  const client = `
    import net from 'node:net';
    net.connect(81, 'server').on('error', (error) => console.log(error.code));
    net.connect(80, 'missing').on('error', (error) => console.log(error.message));`;
  const { said } = await runPrograms({ server, client });
  expect(said[0]).toContain('the cluster has no host named missing: add a program');
  expect(said.slice(1)).toEqual(['client: getaddrinfo ENOTFOUND missing', 'client: ECONNREFUSED']);
});

test('on a mild machine, what was synced survives a power cut, and nothing else does', async () => {
  const { said } = await runPrograms(
    {
      one: `
        import fs from 'node:fs';
        import { open, writeFile } from 'node:fs/promises';
        const read = (file) => fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : 'none';
        console.log(read('/data/synced'), read('/data/written'));
        await writeFile('/data/written', 'w');
        const file = await open('/data/synced', 'w');
        await file.write('s');
        await file.sync();
        await writeFile('/data/written', 'more');`,
    },
    { faults: [{ at: '1s', crash: 'one', for: '100ms' }], machine: 'mild' },
  );
  expect(said).toEqual(['one: none none', 'one: s ']);
});

test('a killed process loses nothing that it has written', async () => {
  const { said } = await runPrograms(
    {
      one: `
        import fs from 'node:fs';
        console.log(fs.existsSync('/data/a') ? fs.readFileSync('/data/a', 'utf8') : 'none');
        fs.writeFileSync('/data/a', 'kept');`,
    },
    { faults: [{ at: '1s', kill: 'one', for: '100ms' }] },
  );
  expect(said).toEqual(['one: none', 'one: kept']);
});

test('an uncaught error ends the program, and is reported with its file and line', async () => {
  const { violation } = await runPrograms({
    one: `
      const first = (given: any) => given.missing.field;
      setTimeout(async () => first({}), 10);`,
  });
  expect(violation).toMatch(/^one exited with an uncaught error: TypeError/);
});

test('time zone, locale and randomness are the same on every machine', async () => {
  const text = `
    console.log(String(new Date(2026, 0, 1, 12)), new Date().toLocaleDateString());
    console.log((1234.5).toLocaleString(), Math.random(), crypto.randomUUID());`;
  const { said } = await runPrograms({ one: text });
  expect(said[0]).toBe(
    'one: Thu Jan 01 2026 12:00:00 GMT+0000 (Coordinated Universal Time) 1/1/2026',
  );
  expect(said[1]).toMatch(/^one: 1,234\.5 0\.\d+ [\da-f-]{36}$/);
  expect((await runPrograms({ one: text })).said).toEqual(said);
  expect((await runPrograms({ one: text }, {}, '2')).said[1]).not.toBe(said[1]);
});

slow('the same seed gives the same run', async () => {
  const client = `
    for (;;) {
      await fetch('http://server/').then((r) => r.text(), () => 0);
      await new Promise((done) => setTimeout(done, Math.random() * 100));
    }`;
  const rest = { faults: [{ at: '1s', crash: 'server', for: '300ms' }] };
  const first = await runPrograms({ server, client }, rest);
  expect(first.events).toBeGreaterThan(100);
  expect((await runPrograms({ server, client }, rest)).hash).toBe(first.hash);
});

test('a supervisor starts a program again, which finds what it has written', async () => {
  const text = `
    import fs from 'node:fs';
    const lives = fs.existsSync('/data/n') ? Number(fs.readFileSync('/data/n', 'utf8')) : 0;
    fs.writeFileSync('/data/n', String(lives + 1));
    console.log('life', lives);
    setTimeout(() => { if (lives < 2) throw new Error('not yet'); }, 10);`;
  const ended = await runPrograms({ one: text });
  expect(ended.violation).toBe('one exited with an uncaught error: Error: not yet');
  const programs = { one: { run: './one.ts', restart: '1s' } };
  const { said, violation } = await runPrograms({ one: text }, { programs });
  expect(said).toEqual(['one: life 0', 'one: life 1', 'one: life 2']);
  expect(violation).toBe(null);
});

test('an update starts the next version of a program', async () => {
  const programs = { one: { run: './one.ts', next: ['./two.ts'] } };
  const { said } = await runPrograms(
    {
      one: `
        console.log('old');
        setInterval(() => {}, 1000);`,
      two: `console.log('new');`,
    },
    { programs, faults: [{ at: '1s', upgrade: 'one' }] },
  );
  expect(said).toContain('one: new');
  expect(said[0]).toBe('one: old');
});

test('a timer that is overdue waits for one message at most', async () => {
  const one = `
    import { createSocket } from 'node:dgram';
    createSocket('udp4').on('message', () => console.log('message')).bind(1);
    setTimeout(() => console.log('timer'), 100);`;
  const two = `
    import { createSocket } from 'node:dgram';
    setInterval(() => createSocket('udp4').send('x', 1, 'one'), 1000);`;
  const round = ['fire two wake', 'deliver one<-two Datagram'];
  const rest = { schedule: [...round, ...round], after_schedule: 'stop' };
  const { said } = await runPrograms({ one, two }, rest);
  expect(said).toEqual(['one: message', 'one: timer', 'one: message']);
});
