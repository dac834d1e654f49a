/** A command shows progress even while its main thread is blocked. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../cli/harness.ts';

const folder = temporaryFolder();
const log = join(folder, 'log');
const source = (path: string) => JSON.stringify(join(process.cwd(), path));
// It blocks until a line of progress is in the log, or for at most WAIT milliseconds.
writeFileSync(
  join(folder, 'block.mts'),
  `import { readFileSync } from 'node:fs';
  import { processIo } from ${source('sim/cli/terminal/process-io.ts')};
  import { during, expectBlocking } from ${source('sim/support/io/activity.ts')};
  const io = processIo();
  io.progress.begin('working', { isBlocking: false, isJson: true });
  during('compiling\\napi', () => {
    expectBlocking();
    const end = Date.now() + Number(process.env.WAIT);
    while (Date.now() < end && readFileSync(${JSON.stringify(log)}, 'utf8') === '')
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);
  });
  io.print('{}\\n');
  io.progress.end();`,
);

function block(streams: string, more: object) {
  const node = `"${process.execPath}" --import tsx`;
  const command = `${node} "${folder}/block.mts" ${streams}; cat "${log}" >&2`;
  const env = { ...process.env, SCHISM_PROGRESS: '', ...more };
  const { stdout, stderr } = spawnSync('sh', ['-c', command], { encoding: 'utf8', env });
  return { stdout, log: stderr };
}

test('a log gets plain lines on standard error', () => {
  const { stdout, log: text } = block(`2>"${log}"`, { WAIT: '60000' });
  expect(stdout).toBe('{}\n');
  expect(text).toMatch(/^(?:\[\d+ s\] (?:compiling api|working)\n)+$/);
});

test('JSON that shares a file with standard error stays JSON', () => {
  expect(block(`>"${log}" 2>&1`, { WAIT: '2500' }).log).toBe('{}\n');
});

test('SCHISM_PROGRESS=0 turns it off', () => {
  expect(block(`2>"${log}"`, { WAIT: '2500', SCHISM_PROGRESS: '0' }).log).toBe('');
});
