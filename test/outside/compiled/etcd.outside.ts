/** The Raft of etcd is compiled, run and searched. */
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { buildEtcd, missingForEtcd } from '../../../scripts/wasm/etcd.ts';
import type { CoreState } from '../../../sim/compiled/process.ts';
import { run, timed, World, type AnyMessage } from '../../../sim/engine/index.ts';
import { subject } from '../../../sim/load/run/index.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { scenarioFile } from '../../compiled/modules.ts';
import { amount } from '../../helpers/amount.ts';

const folder = temporaryFolder();
const protocol = './out/wasm/etcd.wasm';
const search = (file: string, runs: number) =>
  cli(['search', file, '--runs', String(runs), '--jobs', '1', '-o', `${folder}/`]);

const eventful = `
name: eventful
protocol: ${protocol}
cluster_config: { nodes: 5 }
options: { members: 3, snapshot_threshold: 10, pre_vote: true, check_quorum: true }
workload: { clients: 2 }
retry: { attempt_timeout_ms: 200 }
duration: 10s
faults:
  - { at: 1s, request: { node: '{leader}', type: change-membership, add: n4 } }
  - { at: 2s, request: { node: '{leader}', type: change-membership, add: n5 } }
  - { at: 3s, request: { node: '{leader}', type: change-membership, remove: n1 } }
  - { at: 3500ms, crash: n1 }
  - { at: 5s, disk: { nodes: [n3, n4, n5], problem: torn-write } }
  - { at: 6s, crash: n2 }
  - { at: 6s, crash: [n3, n4, n5], for: 100ms }
`;

const missing = missingForEtcd();
if (missing !== null) console.log(`NOTICE: the Raft of etcd is not tested: ${missing}`);

describe.skipIf(missing !== null)('the Raft of etcd', () => {
  beforeAll(buildEtcd);

  test.each(['1', '2'])('new members carry on after all have crashed, seed %s', (seed) => {
    const prepared = subject(eventful).prepare(seed);
    const sent = new Set<string>();
    const world = new World(prepared.world, timed, {
      afterEvent() {},
      onSend: ({ payload }) => sent.add((payload as AnyMessage).type),
    });
    const committed = () =>
      world.nodes.slice(2).map(({ state }) => (state as CoreState).commitIndex ?? 0);
    run(world, { ...prepared.limits, untilUs: 5_900_000 });
    const before = Math.max(...committed());
    expect(run(world, prepared.limits).violation).toBeNull();
    expect(Math.min(...committed())).toBeGreaterThan(before + 50);
    expect(sent).toContain('MsgSnap');
    expect(world.unjudged.filter((id) => id.startsWith('raft/'))).toEqual([]);
  });

  test('a search with snapshots and changes of members finds nothing', async () => {
    expect(await search('scenarios/compiled/etcd.yaml', amount(40, 120))).toMatchObject({
      code: 0,
      out: expect.stringContaining('no violation'),
    });
  });

  test('a node that answers before its disk has synced violates one of the five', async () => {
    const world = { cluster_config: { nodes: 3 }, options: { await_disk: false } };
    const invariants = ['raft/election-safety', 'raft/leader-completeness', 'raft/log-matching'];
    const file = scenarioFile(folder, { protocol, ...world, invariants });
    const found = await search(file, 2000);
    expect(found.out).toMatch(/✗ raft\/[a-z-]+: [^]*becomes leader of term/);
    expect((await cli(['replay', join(folder, 'core-1.msgpack')])).out).toContain('the same run');
  });
});
