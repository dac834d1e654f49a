/** A crash loop gets the recovery time, even if it is plain before the run ends. The seed is 1. */
import { writeFileSync } from 'node:fs';
import { expect } from 'vitest';
import { simulate } from '../../sim/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();

/** Each start fails while the lease of the killed process lasts. */
function searchWith(leaseMs: number) {
  const run = `${folder}/lease-${leaseMs}.cjs`;
  writeFileSync(
    run,
    `const fs = require('node:fs');
    const isHeld = fs.existsSync('/tmp/lock');
    if (isHeld && Date.now() - fs.readFileSync('/tmp/lock', 'utf8') < ${leaseMs}) process.exit(1);
    fs.writeFileSync('/tmp/lock', String(Date.now()));
    require('node:net').createServer().listen(80);`,
  );
  const programs = { app: { run, restart: '1s' } } as const;
  return simulate({ programs, faults: ['kill'], seed: 1, runs: 12, out: `${folder}/` });
}

slow('a program that waits for an old lease passes', async () => {
  expect(await searchWith(20_000)).toMatchObject({ runs: 12 });
});

slow('a program whose lease never expires fails', async () => {
  await expect(searchWith(Infinity)).rejects.toThrow('✗ programs/comes-back');
});
