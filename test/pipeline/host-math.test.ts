/** A rule that repeats a program's calculation does not fail it by the last digit. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { simulate } from '../../sim/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();

function write(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return `./${name}`;
}

const results = (rate: number): string =>
  `Array.from({ length: 384 }, (_, i) => [1000 * ${rate} ** i, Math.tanh(i / 70)]).join()`;

function scenarioWith(rate: number): string {
  const program = `require('schism/observe').observe({ results: ${results(rate)} });
    require('http').createServer((_, response) => response.end(${results(rate)})).listen(80);`;
  const rule = `({ bank }) => bank.every((it) => !it.results || it.results === ${results(1.01)})`;
  const scenario = {
    programs: { bank: { run: write(`bank-${rate}.cjs`, program) } },
    always: write('rules.mjs', `export const always = { interest: ${rule} };`),
    duration: '1s',
  };
  return join(folder, write(`bank-${rate}.yaml`, JSON.stringify(scenario)));
}

const right = scenarioWith(1.01);
const wrong = scenarioWith(1.02);
const FEW = ['--runs', '2', '--jobs', '1'];

slow.each([
  ['run', []],
  ['run', FEW],
  ['search', FEW],
])('%s %j passes the right program, and fails a wrong one', async (command, more) => {
  const flags = ['--seed', '1', '--out', `${folder}/out/`, ...more];
  expect(await cli([command, right, ...flags])).toMatchObject({ code: 0 });
  expect(await cli([command, wrong, ...flags])).toMatchObject({ code: 1 });
});

slow('a campaign is inconclusive, and names the setting', async () => {
  const flags = ['--seed', '1', '--store', `${folder}/store`, ...FEW];
  const { code, out, err } = await cli(['campaign', 'start', right, ...flags]);
  expect([code, out + err]).toEqual([3, expect.stringContaining('host_details')]);
});

slow('`finally` may repeat the calculation', async () => {
  const wanted = Array.from({ length: 384 }, (_, i) => [1000 * 1.01 ** i, Math.tanh(i / 70)]);
  const simulated = (rate: number) =>
    simulate({
      programs: { bank: { run: join(folder, `bank-${rate}.cjs`) } },
      client: async ({ note }) => note('results', await (await fetch('http://bank/')).text()),
      finally: ({ noted }) => noted('results')[0] === wanted.join(),
      faults: [],
      duration: '200ms',
      runs: 2,
      seed: 1,
      out: `${folder}/out/`,
    });
  await expect(simulated(1.01)).resolves.toMatchObject({ runs: 2 });
  await expect(simulated(1.02)).rejects.toThrow('finally returned false');
});
