/** Past a limit a run is inconclusive, names the program and the limit, and keeps its trace. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { EventQueue } from '../../sim/engine/index.ts';
import { cli, cliProcess, SMALL_HEAP, temporaryFolder, type Result } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const trace = join(folder, 'run.msgpack');
let files = 0;

function scenarioWith(text: string, more = ''): string {
  const name = `greedy-${files++}`;
  const calm = `import net from 'net'; net.createServer().listen(80); setInterval(() => {}, 5);`;
  writeFileSync(join(folder, 'calm.mjs'), calm);
  writeFileSync(join(folder, `${name}.mjs`), text);
  const programs = `programs: { calm: { run: ./calm.mjs }, greedy: { run: ./${name}.mjs } }`;
  const file = join(folder, `${name}.yaml`);
  writeFileSync(file, `name: limits\n${programs}\nduration: 2s\nseed: 1\n${more}`);
  return file;
}

function run(text: string, more = '', command = ['run', '--no-html']): Promise<Result> {
  return cli([...command, scenarioWith(text, more), '--out', trace]);
}

slow.for([
  ['prints more than 128 MB', `console.log('x'.repeat(135e6));`],
  ['prints more than 1,000,000 times', `for (;;) console.log('x');`],
  [
    'writes a file of more than 256 MB',
    `try { fs.writeFileSync('/tmp/a', ''); fs.truncateSync('/tmp/a', 2e9); } catch {}`,
  ],
  [
    'has more than 20,000 connections open',
    `for (let i = 0; i < 21e3; i++) net.connect(80, 'calm');`,
  ],
] as const)('a program that %s', async ([words, body]) => {
  const imports = `import fs from 'node:fs'; import net from 'node:net';`;
  const { code, err } = await run(`${imports} setTimeout(() => { ${body} }, 50);`);
  expect(err).toContain(`ms greedy ${words}, the limit for a program`);
  expect(code).toBe(3);
  expect(await cli(['replay', trace])).toMatchObject({ code: 0 });
});

slow('a program that leaks is named before the heap is full', () => {
  const file = scenarioWith(
    'const kept = []; setInterval(() => kept.push(new Array(1e6).fill(0.5)), 10);',
  );
  const { code, err } = cliProcess(['run', '--no-html', file, '--out', trace], [SMALL_HEAP]);
  expect(err).toMatch(/more than \d+ MB of memory.* greedy has allocated most/);
  expect(code).toBe(3);
});

slow('a search keeps the trace of the run that met a limit, with its faults', async () => {
  const text = `import fs from 'node:fs';
    if (fs.existsSync('/tmp/started')) fs.truncateSync('/tmp/started', 2e9);
    fs.writeFileSync('/tmp/started', '');
    setInterval(() => {}, 100);`;
  const search = ['search', '--runs', '20', '--jobs', '1'];
  const { code, err } = await run(text, 'faults: { kill: [greedy] }', search);
  expect(err).toContain(`trace: ${trace}`);
  expect(code).toBe(3);
  expect(readFileSync(trace.replace('.msgpack', '.yaml'), 'utf8')).toMatch(
    /^faults:\n +- at: [^]*kill/m,
  );
  expect(await cli(['replay', trace])).toMatchObject({ code: 0 });
});

test.for([
  ['cluster_config: { nodes: 3 }', 'which makes 2, not 3'],
  ['workload: { clients: 1 }', 'a workload does not apply to programs'],
  ['protocol: raft', 'a protocol or programs'],
] as const)('%s beside programs is refused', async ([more, words]) => {
  expect(await run('', more)).toMatchObject({ code: 2, err: expect.stringContaining(words) });
});

test('too many pending events are a limit, not a bug of the simulator', () => {
  const queue = new EventQueue();
  const fill = () => {
    for (let i = 0; i < 1_100_000; i++) queue.push(i, i);
  };
  expect(fill).toThrow(expect.objectContaining({ name: 'EndlessError' }));
});
