/** A protocol of one's own under test: the README quotes this file. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { plugin, schedules, subject } from 'schism/property';
import * as lock from './lock.ts';

const cluster = { protocol: './test/examples/lock.ts', cluster_config: { nodes: 3 } };

test('one node at a time holds the lock, whatever network, disks and crashes do', async () => {
  const anyRun = schedules(subject(cluster, lock), { batch: 6 });
  const safe = fc.property(anyRun, (run) => run.holds());
  await fc.assert(safe, { seed: 1, numRuns: 100, plugins: [plugin()] });
});

test('a lease of which its holder does not know is found out', async () => {
  const leased = subject({ ...cluster, options: { lease: true } }, lock);
  const safe = fc.property(schedules(leased), (run) => run.holds());
  const check = async () => fc.assert(safe, { seed: 1, plugins: [plugin()] });
  await expect(check).rejects.toThrow('hold the lock');
});
