/** Processes share no state through packages. The determinism check reports other such state. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { run as runWorld, timed, World } from '../../sim/engine/index.ts';
import { differenceIn } from '../../sim/programs/cluster/index.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { openScenario } from '../../sim/load/run/open.ts';
import type { Opened } from '../../sim/load/run/subject.ts';
import { runFile, runPrograms } from './run-programs.ts';
import { slow } from '../helpers/slow.ts';

const folders: string[] = [];
afterAll(() => {
  for (const folder of folders) rmSync(folder, { recursive: true });
});

/** Writes files into a new folder, and returns the path of a scenario in it. */
function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(tmpdir(), 'repeat-'));
  folders.push(folder);
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return join(folder, 'test.yaml');
}
const packaged = (name: string, text: string) => ({
  [`node_modules/${name}/package.json`]: JSON.stringify({ name, main: 'index.js' }),
  [`node_modules/${name}/index.js`]: text,
});
function scenarioOf(...names: string[]): string {
  const programs = Object.fromEntries(names.map((name) => [name, { run: `./${name}.ts` }]));
  return JSON.stringify({ name: 'programs of a test', programs, duration: '2s' });
}
function wrongIn(opened: Opened): string {
  return opened.ok ? '' : opened.problems.map(({ message }) => message).join('\n');
}

test('a program that counts its starts on a built-in function is refused', async () => {
  const file = folderWith({
    'calm.ts': `setInterval(() => console.log('calm'), 100);`,
    'counts.ts': `
      const lives = Math.abs.lives = (Math.abs.lives ?? 0) + 1;
      setTimeout(() => console.log('life', lives), 50);`,
  });
  const opened = await openScenario(scenarioOf('calm', 'counts'), file, catalogue);
  expect(wrongIn(opened)).toMatch(
    /counts, at 50 ms, when .*: the first time it printed "life 1", the second .* "life 2"/,
  );
});

slow('a replayed program has the same outputs after each event', async () => {
  const file = folderWith({
    'server.ts': `
      import http from 'node:http';
      import { appendFileSync, readFileSync } from 'node:fs';
      http.createServer((request, response) => {
        appendFileSync('/data/all', Math.random() < 0.5 ? 'a' : 'b');
        response.end(readFileSync('/data/all', 'utf8'));
      }).listen(80);`,
    'client.ts': `
      for (;;) {
        const text = await fetch('http://server/').then((r) => r.text(), () => 'down');
        console.log(text, Date.now());
        await new Promise((done) => setTimeout(done, Math.random() * 100));
      }`,
    'talker.ts': `
      import net from 'node:net';
      const socket = net.connect(81, 'listener');
      setInterval(() => socket.write(crypto.randomUUID()), 70);`,
    'listener.ts': `
      import net from 'node:net';
      import { gzipSync } from 'node:zlib';
      net.createServer((socket) => {
        socket.on('data', (data) => socket.write(gzipSync(data)));
      }).listen(81);`,
  });
  const text = scenarioOf('server', 'client', 'talker', 'listener');
  const opened = await openScenario(text, file, catalogue);
  if (!opened.ok) throw new Error(wrongIn(opened));
  const world = new World(opened.open.prepare('3').world, timed);
  for (let event = 0; event < 40; event++) {
    runWorld(world, { untilUs: Infinity, maxEvents: 1 });
    expect(differenceIn(world.nodes)).toBe(null);
  }
  expect(world.violation).toBe(null);
  expect(world.counters.events).toBe(40);
});

test('state in a package does not leak between nodes', async () => {
  const file = folderWith({
    ...packaged('front', `module.exports = require('store');`),
    ...packaged('store', `require('harmless'); module.exports = new Set();`),
    ...packaged('harmless', ''),
    'one.ts': `
      import names from 'front';
      names.add(require('node:os').hostname());
      setTimeout(() => console.log(...names), 10);`,
  });
  const text = JSON.stringify({
    name: 'two of a kind',
    programs: { one: { run: './one.ts', count: 2 } },
    duration: '1s',
  });
  expect((await runFile(text, file, '1')).said.toSorted()).toEqual([
    'one-1: one-1',
    'one-2: one-2',
  ]);
});

test('state in a package does not outlive its process, nor its run', async () => {
  const file = folderWith({
    ...packaged('ids', 'let count = 0; exports.next = () => ++count;'),
    // It takes an id only after the events that the determinism check repeats.
    'one.ts': `import { next } from 'ids';
      setInterval(() => {}, 1);
      setTimeout(() => console.log(next()), 600);`,
  });
  const faults = [{ at: '700ms', for: '100ms', kill: ['one'] }];
  const text = JSON.stringify({ ...JSON.parse(scenarioOf('one')), faults });
  for (const seed of ['1', '2'])
    expect((await runFile(text, file, seed)).said).toEqual(['one: 1', 'one: 1']);
});

slow('a package loads with the environment, name, randomness and timers of its node', async () => {
  const file = folderWith({
    ...packaged('mode', `module.exports = process.env.MODE;`),
    ...packaged('host', `module.exports = require('os').hostname();`),
    ...packaged('lot', `module.exports = Math.random();`),
    ...packaged('clock', `setTimeout(() => (exports.rang = true), 5);`),
    // It prints only after the events that the determinism check repeats.
    'one.ts': `
      const [mode, host] = [require('mode'), require('host')];
      const [lot, clock] = [require('lot'), require('clock')];
      setInterval(() => {}, 1);
      setTimeout(() => console.log(mode, host, clock.rang, lot), 300);`,
  });
  const programs = {
    a: { run: './one.ts', env: { MODE: 'x' } },
    b: { run: './one.ts', env: { MODE: 'y' } },
  };
  const { said } = await runFile(
    JSON.stringify({ name: 'two settings', programs, duration: '400ms' }),
    file,
    '1',
  );
  const [a = [], b = []] = said.toSorted().map((line) => line.split(' 0.'));
  expect([a[0], b[0]]).toEqual(['a: x a true', 'b: y b true']);
  expect(a[1]).not.toBe(b[1]);
});

slow.each(['close', 'closeAllConnections'])(
  '%s ends idle connections in the order of their opening, wherever they lie in memory',
  async (method) => {
    const { said } = await runPrograms(
      {
        server: `const server = require('http').createServer((_, out) => out.end()).listen(80);
        let opened = 0;
        server.on('connection', (socket) => {
          const number = opened++;
          socket.on('close', () => console.log(number));
        });
        setTimeout(() => server.${method}(), 2000);`,
        client: `setInterval(() => {}, 1000);
        for (let i = 0; i < 12; i++)
        setTimeout(() => require('http').get('http://server/', (answer) => answer.resume()), 100);`,
      },
      { machine: 'mild' },
    );
    expect(said).toEqual(Array.from({ length: 12 }, (_, i) => `server: ${i}`));
  },
);
