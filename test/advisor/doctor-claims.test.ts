/** The doctor claims no more than its runs have shown. Seed 1. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { ask, scenarioOf } from '../helpers/doctor.ts';

const folder = temporaryFolder();
const head = 'name: examined\nseed: 1\nduration: 1s\ncluster_config: { nodes: 3 }\n';

test('a run that ends before its faults tells nothing of partitions or of recovery', () => {
  const scenario = scenarioOf(`${head}protocol: raft\ndescription: Wait.\nmax_events: 20
faults: [{ at: 800ms, isolate: n1, for: 100ms }]`);
  expect(ask('partition', scenario).answer).toBe('unknown');
  expect(ask('recovery', scenario).answer).toBe('unknown');
});

test('effects that cannot be counted do not show idempotency', () => {
  expect(ask('idempotency', scenarioOf(`${head}protocol: unique-ids`)).answer).toBe('unknown');
});

test('a run of another protocol is no evidence for the quorums of this one', () => {
  const scenario = scenarioOf(`${head}protocol: conflict-resolution\nworkload: { clients: 3 }
consistency_requirement: linearizable`);
  expect(ask('quorum', scenario).evidence.at(-1)?.text).toContain(
    'apart from history/linearizable',
  );
});

test('where a handler always throws nothing is said to hold, and the code is to be mended', async () => {
  writeFileSync(
    join(folder, 'throws.cjs'),
    `exports.protocol = { name: 'throws', onMessage: {}, onRequest() {},
      start(_disk, _options, effects) { effects.setTimer('go', 5, 5); return {}; },
      onTimer: { go() { throw new Error('no'); } }, observe: () => ({ log: null }) };`,
  );
  writeFileSync(join(folder, 'throws.yaml'), `${head}protocol: ./throws.cjs`);
  const { out } = await cli(['doctor', join(folder, 'throws.yaml')]);
  expect(out).not.toMatch(/\? +yes|other\s+seed/);
  expect(out).toMatch(/What to change\s+mend the code/);
});
