/** The doctor claims no more than its runs have shown. Seed 1. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { without } from '../../sim/frontends/advice/doctor/families.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { openScenario } from '../../sim/load/run/open.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { ask, scenarioOf } from '../helpers/doctor.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const head = 'name: examined\nseed: 1\nduration: 1s\ncluster_config: { nodes: 3 }\n';

test('a run that ends before its faults leaves partitions and recovery unknown', () => {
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
  expect(ask('quorum', scenario).evidence.at(-1)?.text).toContain('ignoring history/linearizable');
});

test('no check passes if a handler always throws', async () => {
  writeFileSync(
    join(folder, 'throws.cjs'),
    `exports.protocol = { name: 'throws', onMessage: {}, onRequest() {},
      start(_disk, _options, effects) { effects.setTimer('go', 5, 5); return {}; },
      onTimer: { go() { throw new Error('no'); } }, observe: () => ({ log: null }) };`,
  );
  writeFileSync(join(folder, 'throws.yaml'), `${head}protocol: ./throws.cjs`);
  const { out } = await cli(['doctor', join(folder, 'throws.yaml')]);
  expect(out).not.toMatch(/\? +yes|other\s+seed/);
  expect(out).toMatch(/What to change\s+fix the code/);
});

async function ofPrograms(more: string) {
  writeFileSync(
    join(folder, 'clock.mjs'),
    `let last = 0;
     setInterval(() => { if (Date.now() < last) throw new Error('no'); last = Date.now(); }, 50);`,
  );
  const text = `name: two clocks\nduration: 1s\nprograms: { app: { run: ./clock.mjs, count: 2 } }`;
  const opened = await openScenario(`${text}\n${more}`, join(folder, 'clock.yaml'), catalogue);
  if (!opened.ok) throw new Error(opened.problems[0]?.message);
  return opened.open;
}

slow(
  'faults find programs by their names, in experiments and in a schedule',
  async () => {
    const { scenario, catalogue: known } = await ofPrograms('schedule: [crash app-1]');
    expect(ask('clocks', scenario, known).answer).toBe('no');
    expect(ask('partition', scenario, known).remedies[0]?.change).toContain(
      "[['app-1'], ['app-2']]",
    );
    expect(without(scenario, 'nodes').schedule).toEqual([]);
  },
  120_000,
);
