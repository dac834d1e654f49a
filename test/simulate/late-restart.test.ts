/** A crash loop gets the recovery time, even if it is plain before the run ends. The seed is 1. */
import { writeFileSync } from 'node:fs';
import { expect } from 'vitest';
import { simulate } from '../../sim/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();

/** Each start fails while the lease of the killed process lasts. */
function programsWith(leaseMs: number, exitMs = 0) {
  const run = `${folder}/lease-${leaseMs}-${exitMs}.cjs`;
  writeFileSync(
    run,
    `const fs = require('node:fs');
    const isHeld = fs.existsSync('/tmp/lock');
    if (isHeld && Date.now() - fs.readFileSync('/tmp/lock', 'utf8') < ${leaseMs})
      setTimeout(() => process.exit(1), ${exitMs});
    else fs.writeFileSync('/tmp/lock', String(Date.now()));
    require('node:net').createServer().listen(80);`,
  );
  return { app: { run, restart: '1s' } } as const;
}

const search = { faults: ['kill'], seed: 1, runs: 12, out: `${folder}/` } as const;

slow.each([
  [{}, 0],
  [{ duration: '10s' }, 0],
  [{ duration: '20s' }, 3000],
])('with %j, a program that exits after %i ms until a lease ends passes', async (more, exitMs) => {
  const programs = programsWith(40_000, exitMs);
  expect(await simulate({ ...search, ...more, programs })).toMatchObject({ runs: 12 });
});

slow.each([
  [Infinity, {}],
  [40_000, { duration: '10s', recoveryTime: '5s' }],
])('a lease of %d ms fails with %j', async (leaseMs, more) => {
  const searching = simulate({
    ...search,
    ...more,
    maxFailures: 1,
    programs: programsWith(leaseMs),
  });
  const failures = [{ invariant: 'programs/comes-back' }];
  await expect(searching).rejects.toMatchObject({ verdict: { failures } });
});

slow.each([
  [40_000, 0],
  [Infinity, 1],
])('a single run with a lease of %d ms exits with %i', async (leaseMs, code) => {
  const file = `${folder}/lease.yaml`;
  const faults = [{ at: '1s', kill: 'app', for: '100ms' }];
  writeFileSync(
    file,
    JSON.stringify({ name: 'lease', programs: programsWith(leaseMs), faults, seed: 1 }),
  );
  expect(await cli(['run', file, '--no-trace'])).toMatchObject({ code });
  expect(await cli(['run', file, '--no-trace', '--runs', '2'])).toMatchObject({ code });
});
