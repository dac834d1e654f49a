/** Each network fault or behaviour exposes a buggy program, and the fixed program passes. */
import { expect } from 'vitest';
import { simulatePair, type Pair } from '../../bench/bugs/pair.ts';
import { pairs } from '../../bench/bugs/pairs.ts';
import { temporaryFolder } from '../../cli/harness.ts';
import { slow } from '../../helpers/slow.ts';

const folder = temporaryFolder();

slow.each([
  ['split-character', {}, /Needs split_writes: server/],
  ['forgotten-connection', { blackhole: true }, /are dropped silently/],
  ['cached-address', { 'new-address': ['server'] }, /server restarts at a new address/],
  ['retry-only-refused', { kill: ['feed'] }, /Needs proxied_ports/],
  ['retry-only-refused', { dns: ['client'], break: true }, /DNS lookups of client fail/],
] as const)('%s under %j', async (name, faults, cause) => {
  const pair = { ...(pairs.find((one) => one.name === name) as Pair), faults };
  const options = { seed: 1, time: '100s', maxFailures: 1 };
  // Failures are saved below the working directory.
  const before = process.cwd();
  process.chdir(folder);
  try {
    await expect(simulatePair(pair, 'buggy', { ...options, runs: 100 })).rejects.toThrow(cause);
    expect(await simulatePair(pair, 'fixed', { ...options, runs: 10 })).toMatchObject({ runs: 10 });
  } finally {
    process.chdir(before);
  }
});
