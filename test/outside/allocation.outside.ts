/** A loop that allocates within one turn ends the process with exit 3, not with Node's abort. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';

const folder = mkdtempSync(join(tmpdir(), 'allocation-'));
afterAll(() => rmSync(folder, { recursive: true }));

test.for([
  ['run', 'new Array(1e5).fill(0.5)'],
  ['run', '1'],
  ['run', 'Buffer.alloc(1e6, 1)'],
  ['search', '({ n: kept.length })'],
])('%s of a program that keeps %s without end', ([command = '', value]) => {
  const loop = `const kept = []; for (;;) kept.push(${value});`;
  writeFileSync(join(folder, 'greedy.mjs'), `setTimeout(() => { ${loop} }, 50);`);
  const file = join(folder, 'greedy.yaml');
  writeFileSync(file, 'programs: { greedy: { run: ./greedy.mjs } }\nduration: 1s\nseed: 1\n');
  const args = ['scripts/sim.mjs', command, file, '--out', join(folder, 'run.msgpack')];
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect(stderr).toMatch(/at 50 ms greedy needs more than \d+ MB of memory without returning/);
  expect(status).toBe(3);
});
