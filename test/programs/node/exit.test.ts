/** Programs end with the exit code and the output of plain Node. */
import { spawnSync } from 'node:child_process';
import { constants } from 'node:os';
import { expect, test } from 'vitest';
import { runPrograms } from '../run-programs.ts';

const throwing = `process.on('exit', () => { throw new Error('in the listener'); });`;

test.each([
  throwing,
  `${throwing} process.exitCode = 4;`,
  `${throwing} process.on('uncaughtException', () => console.log('caught'));`,
  `process.on('exit', () => process.exit(5));`,
  `process.on('exit', () => console.log('no')); process.kill(process.pid, 'SIGHUP');`,
  `process.setUncaughtExceptionCaptureCallback((error) => console.log(error)); throw 'taken';`,
  `setImmediate(() => console.log('no')).unref(); console.log('end');`,
  `const loop = () => setImmediate(loop).unref(); loop(); setTimeout(console.log, 5, 'end');`,
])('%s', async (one) => {
  const { stdout, status, signal } = spawnSync(process.execPath, ['-e', one], { encoding: 'utf8' });
  const code = signal === null ? status : 128 + constants.signals[signal];
  const { said, violation } = await runPrograms({ one });
  expect(said.map((line) => `${line.slice('one: '.length)}\n`).join('')).toBe(stdout);
  if (code === 0) expect(violation).toBe(null);
  else
    expect(violation).toMatch(
      one.includes('Error') ? 'in the listener' : `exited with code ${code}`,
    );
});
