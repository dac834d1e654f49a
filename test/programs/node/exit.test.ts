/** Programs end with the exit code and the output of plain Node. */
import { spawnSync } from 'node:child_process';
import { createRequire } from 'node:module';
import { constants } from 'node:os';
import { expect, test } from 'vitest';
import { runPrograms } from '../run-programs.ts';
import { slow } from '../../helpers/slow.ts';

const throwing = `process.on('exit', () => { throw new Error('in the listener'); });`;

slow.each([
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

test('an exit in a request handler does not free the HTTP parser while it executes', async () => {
  const { prototype } = createRequire(import.meta.url)('_http_common').HTTPParser;
  const { execute, close } = prototype;
  const executing = new Set();
  const closedWhileExecuting: boolean[] = [];
  prototype.execute = function (this: object, ...given: unknown[]) {
    executing.add(this);
    try {
      return execute.apply(this, given);
    } finally {
      executing.delete(this);
    }
  };
  prototype.close = function (this: object) {
    closedWhileExecuting.push(executing.has(this));
    close.call(this);
  };
  try {
    await runPrograms({
      server: `require('node:http').createServer(() => process.exit(0)).listen(80);`,
      client: `fetch('http://server/').catch(() => {});`,
    });
  } finally {
    Object.assign(prototype, { execute, close });
  }
  expect(new Set(closedWhileExecuting)).toEqual(new Set([false]));
});
