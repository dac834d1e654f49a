/** A violation that is noticed at the end of a run does not keep the run long. */
import { writeFileSync } from 'node:fs';
import { expect } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';

const folder = temporaryFolder();

slow('a shrunk run ends soon after the read that breaks its history (seed 1)', async () => {
  writeFileSync(
    `${folder}/forgetful.mjs`,
    `import { operation } from 'schism/observe';
    let value = null;
    setInterval(async () => {
      await operation('read', 'x', async () => value);
      await operation('write', 'x', 1, async () => void (value = 1));
    }, 900);`,
  );
  const scenario = 'programs: { app: { run: ./forgetful.mjs } }\nfaults: [kill]\nduration: 40s\n';
  writeFileSync(`${folder}/forgetful.yaml`, scenario);
  const { out } = await cli(['search', `${folder}/forgetful.yaml`, '--seed=1', '-o', `${folder}/`]);
  expect(out).toContain('✗ programs/linearizable');
  const [, ms] = /(\d+) ms +Final state/.exec(out) ?? [];
  expect(Number(ms)).toBeLessThan(3000);
});
