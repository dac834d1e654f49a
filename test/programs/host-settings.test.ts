/** Neither the host's language, nor its time zone, nor its chance reaches a program. */
import { readFileSync } from 'node:fs';
import { expect, onTestFinished, vi } from 'vitest';
import { cliProcess } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { scenarioFiles } from '../simulate/linux-programs.ts';
import { HOST_CALLS } from './host-calls.ts';
import { runPrograms } from './run-programs.ts';

const { file, folder } = scenarioFiles();

function printedOn(TZ: string, LC_ALL: string, scenario: string): string[] {
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('TZ', TZ).stubEnv('LC_ALL', LC_ALL);
  const log = `${folder}/${LC_ALL}.jsonl`;
  const { code, err } = cliProcess(['run', scenario, '--no-trace', '--no-html', '--log', log]);
  expect(code, err).toBe(0);
  return readFileSync(log, 'utf8').split('\n');
}

slow('Date, Intl, Temporal and node:crypto give the same results on two hosts', () => {
  const run = file(HOST_CALLS);
  const fields = { programs: { app: { run } }, faults: [], duration: '1s', seed: 1 };
  const scenario = file(JSON.stringify(fields), 'yaml');
  const usual = printedOn('UTC', 'en_US.UTF-8', scenario);
  const other = printedOn('Asia/Tokyo', 'ar_EG.UTF-8', scenario);
  expect(usual.some((line) => line.includes('"done"'))).toBe(true);
  expect(other.filter((line, index) => line !== usual[index])).toEqual([]);
});

slow.each([
  ['Atomics.wait', 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 5)'],
  ['URL.createObjectURL', "URL.createObjectURL(new Blob(['a']))"],
  ['fs.Utf8Stream', "new (require('fs').Utf8Stream)({ fd: 1 })"],
  ['a new prime', "require('crypto').createDiffieHellman(512)"],
])('%s is refused', async (name, one) => {
  await expect(runPrograms({ one })).rejects.toThrow(new RegExp(`${name}.* is not simulated`));
});

slow('an Atomics.wait that need not wait returns, and Diffie-Hellman agrees', async () => {
  const one = `const [a, b] = [1, 2].map(() => require('crypto').getDiffieHellman('modp14'));
    const [ofA, ofB] = [a.generateKeys(), b.generateKeys()];
    const cells = new Int32Array(new SharedArrayBuffer(4));
    console.log(Atomics.wait(cells, 0, 1), a.computeSecret(ofB).equals(b.computeSecret(ofA)));`;
  expect((await runPrograms({ one })).said).toEqual(['one: not-equal true']);
});
