/** Programs see only the simulated world. */
import { expect, test } from 'vitest';
import { runPrograms } from './run-programs.ts';

/** What a program tries, and what it gets. `refused` stands for an error with a remedy. */
const ways: readonly (readonly [code: string, gets: string])[] = [
  // The clock of the node begins in 2026, and process.pid is 1.
  ['new Date().getFullYear()', '2026'],
  ["Function('return process')().pid", '1'],
  ["Function('return this')().process.pid", '1'],
  ["new Date(Function('return Date.now()')()).getUTCFullYear()", '2026'],
  ["(0, eval)('process').pid", '1'],
  ['globalThis.process === process && global.process === process', 'true'],
  ['globalThis.lent = 5, lent', '5'],
  ['performance.now() < 1000', 'true'],
  ["createRequire('file:///app/one.js')('fs') === fs", 'true'],
  ["createRequire('file:///app/one.js')('node:process').pid", '1'],
  ["process.getBuiltinModule('fs') === fs", 'true'],
  ["process.binding('fs')", 'refused'],
  ["module._load('fs') === fs", 'true'],
  ["vm.runInThisContext('process').pid", '1'],
  ["new Date(vm.runInNewContext('Date.now()')).getUTCFullYear()", '2026'],
  ["Buffer.constructor('return process')().pid", '1'],
  ["http.Agent.constructor('return process')().pid", '1'],
  ["EventEmitter.constructor('return process')().pid", '1'],
  ["EventEmitter.constructor('return Math.random')() === Math.random", 'true'],
  ['Intl.DateTimeFormat().resolvedOptions().timeZone', 'UTC'],
  ["new Event('x').timeStamp < 1000", 'true'],
  ["new Date(new File([], 'x').lastModified).getUTCFullYear()", '2026'],
  ["path.resolve('data')", '/app/data'],
  ['os.hostname()', 'one'],
  ['process.env.PATH', 'undefined'],
  ['v8.getHeapStatistics().total_heap_size', '20000000'],
  ["/node:|schism|file:|\\/sim\\//.test(new Error('x').stack)", 'false'],
  ['Object.prototype.toString.call(process)', '[object process]'],
  ["Object.keys(fs).includes('lchown') && typeof { ...fs }.readFile", 'function'],
  // Nothing of this machine can be read.
  ["fs.existsSync('/etc/passwd')", 'false'],
  ["fs.existsSync('/app/../proc/self/status')", 'false'],
  ["fs.readFileSync('/proc/self/environ')", 'refused'],
  // Each of these is refused by its own module; nothing is started or contacted.
  ["childProcess.spawn('true')", 'refused'],
  ["childProcess.execSync('true')", 'refused'],
  ["new workers.Worker('x')", 'refused'],
  ['cluster.fork()', 'refused'],
  ["createRequire('file:///app/one.js')('./addon.node')", 'refused'],
  ["process.dlopen({}, 'x')", 'refused'],
  ["process.chdir('/etc')", 'refused'],
];

test('every known escape from the realm is simulated or refused', async () => {
  const tries = ways.map(([code]) => `tell(() => (${code}));`);
  const timeZone = process.env['TZ'];
  const { said } = await runPrograms(
    {
      one: `
      import childProcess from 'node:child_process';
      import cluster from 'node:cluster';
      import { EventEmitter } from 'node:events';
      import fs from 'node:fs';
      import http from 'node:http';
      import path from 'node:path';
      import module, { createRequire } from 'node:module';
      import os from 'node:os';
      import v8 from 'node:v8';
      import vm from 'node:vm';
      import workers from 'node:worker_threads';
      const tell = (work) => {
        try { console.log('=', String(work())); } catch { console.log('= refused'); }
      };
      ${tries.join('\n')}`,
    },
    { skip: ['programs/nothing-refused'] },
  );
  const got = said
    .filter((line) => line.startsWith('one: = '))
    .map((line, i) => [ways[i]?.[0], line.slice('one: = '.length)]);
  expect(got).toEqual(ways.map((way) => [...way]));
  expect(process.env['TZ']).toBe(timeZone);
});

const settling = `
  import { promisify } from 'node:util';
  import { gzip } from 'node:zlib';
  const packed = await promisify(gzip)('text');
  await new Promise((resolve) => setTimeout(resolve, 5));
  process.nextTick(() => console.log('tick', packed.length));`;

test('a run settles wherever it is called from, and nextTick works for its caller', async () => {
  const { catalogue } = await import('../../sim/load/registry/index.ts');
  const { openScenario } = await import('../../sim/load/run/open.ts');
  const { runScenario } = await import('../../sim/trace/run-scenario.ts');
  const { mkdtempSync, rmSync, writeFileSync } = await import('node:fs');
  const folder = mkdtempSync(`${(await import('node:os')).tmpdir()}/settles-`);
  writeFileSync(`${folder}/one.ts`, settling);
  const text = JSON.stringify({ name: 'settles anywhere', programs: { one: { run: './one.ts' } } });
  const opened = await openScenario(text, `${folder}/x.yaml`, catalogue);
  rmSync(folder, { recursive: true });
  if (!opened.ok) throw new Error('the scenario does not open');
  const order: string[] = [];
  const run = () => {
    const { hash, events } = runScenario(opened.open.prepare('1'));
    return `${hash} ${events}`;
  };
  const hashes = [run()];
  hashes.push(await Promise.resolve().then(run));
  hashes.push(await new Promise((resolve) => process.nextTick(() => resolve(run()))));
  const called = (resolve: (hash: string) => void) => {
    process.nextTick(() => order.push('tick'));
    void Promise.resolve().then(() => order.push('promise'));
    resolve(run());
    order.push('run');
  };
  hashes.push(await new Promise<string>((resolve) => setImmediate(() => called(resolve))));
  const generated = (function* () {
    yield run();
  })();
  hashes.push(String(generated.next().value));
  await new Promise((resolve) => setImmediate(resolve));
  expect(new Set(hashes).size).toBe(1);
  expect(order).toEqual(['run', 'tick', 'promise']);
});

test('a program that waits by a loop of immediates sees time pass', async () => {
  const { said, violation } = await runPrograms({
    one: `
      let isDue = false;
      setTimeout(() => (isDue = true), 50);
      while (!isDue) await new Promise(setImmediate);
      console.log(performance.now());`,
  });
  expect([said, violation]).toEqual([['one: 50'], null]);
});

test('a directory that the host caches, as graceful-fs does, does not reach programs', async () => {
  const one = `import { resolve } from 'node:path'; console.log(resolve('x'));`;
  await runPrograms({ one });
  const [real, folder] = [process.cwd.bind(process), process.cwd()];
  let cached: string | undefined;
  process.cwd = () => (cached ??= real());
  try {
    expect((await runPrograms({ one })).said).toEqual(['one: /app/x']);
    expect(process.cwd()).toBe(folder);
  } finally {
    process.cwd = real;
  }
});
