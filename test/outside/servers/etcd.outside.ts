/** The shipped etcd workload shows etcd's issue 18667, from a stored timeline. */
import { readFileSync, writeFileSync } from 'node:fs';
import { relative } from 'node:path';
import { expect, test } from 'vitest';
import { installedCommand } from '../../../sim/programs/linux/index.ts';
import { Draft, setting } from '../../../sim/scenario/index.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';

const canRun =
  process.platform === 'linux' &&
  process.arch === 'x64' &&
  ['cc', 'etcd'].every((name) => installedCommand(name, '.'));
if (!canRun) console.warn('the etcd workload is skipped: apt-get install gcc etcd-server');

const [HOME, folder] = ['scenarios/servers/etcd', temporaryFolder()];

/** The bug needs a kill before the next commit. With many kills, the exact timing does not matter. */
function run(operations: string, kills: number) {
  const faults = Array.from({ length: kills }, (_, i) => ({ at: `${2400 + 2500 * i}ms`, for: '10ms', kill: 'etcd' }));
  const text = readFileSync(`${HOME}/single.yaml`, 'utf8').replaceAll(' ./', ` ${relative(folder, HOME)}/`);
  const vary = { ETCD_BACKEND_BATCH_INTERVAL: ['10s'], ETCD_ELECTION_TIMEOUT: [500] };
  const draft = Draft.of(text).with([
    { path: ['programs', 'etcd', 'vary'], value: vary },
    { path: ['programs', 'client', 'env', 'ONLY'], value: operations },
    ...setting({ faults, duration: `${2500 * (kills + 1)}ms`, skip: ['always/watch-resumable'] }),
  ]);
  writeFileSync(`${folder}/etcd.yaml`, draft.text);
  return cli([`${folder}/etcd.yaml`, '--seed', process.env['S'] ?? '1', '--no-trace']);
}

test.runIf(canRun)('a refused transaction takes effect after a kill (seed 1)', async () => {
  const { code, out } = await run('txn,compact,old-reads-in-txn', 60);
  console.log(out); // DEBUG
  expect(out).toMatch(/Violation of always\/refused-write: .* shows (v\d+), although Txn .*value=\1\b/);
  expect(out).toMatch(/client → etcd KV\/Txn \{.*success=/);
  expect(out).toContain('etcd runs with ETCD_BACKEND_BATCH_INTERVAL=10s');
  expect(code).toBe(1);
});

test.runIf(canRun)('without a compaction, the same load passes (seed 1)', async () => {
  expect(await run('txn,old-reads-in-txn', 1)).toMatchObject({ code: 0 });
});
