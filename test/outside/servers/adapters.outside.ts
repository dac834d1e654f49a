/** The example adapters reach a checked history on the real systems. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { search, searchVerdict } from '../../../sim/pipeline/index.ts';
import { cli } from '../../cli/harness.ts';
import { isSoak } from '../../helpers/amount.ts';
import { opened } from '../../linux/servers.ts';
import { isSkipped, missingC } from '../languages/nodes.ts';

/** ZooKeeper is left out, because its three starts of Java are slow. */
const installed = {
  consul: spawnSync('sh', ['-c', 'command -v consul']).status === 0,
  pysyncobj: existsSync('/usr/lib/python3/dist-packages/pysyncobj'),
};

for (const [name, isInstalled] of Object.entries(installed)) {
  const missing = missingC ?? (isInstalled ? null : 'it is not installed');

  test.skipIf(isSkipped(name, missing))(`${name} is linearizable without faults`, async () => {
    const text = readFileSync(`scenarios/servers/${name}/cluster.yaml`, 'utf8')
      .replace(/^faults: .*/m, 'faults: {}')
      .replace(/^duration: .*/m, 'duration: 3s');
    const target = { subject: await opened(`${name}/cluster`, text), seed: '1' };
    const totals = await search(target, { runs: 1 });
    expect(totals.found?.violation).toBeUndefined();
    expect(searchVerdict(target, { totals, saved: null })).toEqual({
      outcome: 'passed',
      failures: [],
      reasons: [],
    });
    expect(totals.tally['operation ok']).toBeGreaterThan(20);
  });
}

const hasPatroni = spawnSync('sh', ['-c', 'command -v patroni']).status === 0;
const missingPatroni = missingC ?? (hasPatroni ? null : 'it is not installed');
/** The start of its three Postgres servers alone takes minutes on a busy host. */
const PATRONI_MS = 1_200_000;

test.skipIf(!isSoak || isSkipped('Patroni', missingPatroni))(
  'the timeline of Patroni loses a confirmed write (seed 1)',
  async () => {
    const file = 'scenarios/servers/patroni/lost-write.yaml';
    const { code, out } = await cli(['run', file, '--seed', '1', '--no-trace', '--json']);
    expect(code).toBe(1);
    expect(JSON.parse(out)).toMatchObject({
      verdict: { failures: [{ invariant: 'workload/set' }] },
    });
  },
  PATRONI_MS,
);
