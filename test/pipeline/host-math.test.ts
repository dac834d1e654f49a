/** `finally` does not fail a program by the last digit. `confirm/table.ts` tests rules. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { simulate } from '../../sim/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();

const results = (rate: number): string =>
  `Array.from({ length: 384 }, (_, i) => [1000 * ${rate} ** i, Math.tanh(i / 70)]).join()`;

for (const rate of [1.01, 1.02]) {
  const server = `require('http').createServer((_, out) => out.end(${results(rate)})).listen(80);`;
  writeFileSync(join(folder, `bank-${rate}.cjs`), server);
}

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
