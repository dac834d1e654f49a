/** Right tests whose faults never end. All use seed 1. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { subject } from '../../sim/api/property.ts';
import { searchOf } from '../../sim/pipeline/index.ts';
import { SearchContext } from '../../sim/search/index.ts';
import { owesProgress } from '../../sim/search/strategies/end-run.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const cluster = { cluster_config: { nodes: 3 }, seed: 1 };
const split = { ...cluster, schedule: ['run 1s', 'partition n1 | n2 | n3'], duration: '12s' };

const RULES = `export const eventually = {
  'no node leads': (nodes) => nodes.every(({ role }) => role !== 'leader'),
};`;

const idle = { ...cluster, workload: { clients: 0 }, duration: '12s' };
const cutOff = { 'one-way': { from: ['n1', 'n2', 'n3'], to: ['{leader}'] } };

slow.each([
  [
    'a rule about a cluster without a quorum',
    {
      ...split,
      protocol: 'raft',
      options: { check_quorum: true },
      skip: ['raft/liveness'],
      eventually: './rules.mjs',
    },
  ],
  [
    'a server that needs no peer',
    { ...split, protocol: 'overload', workload: { clients: 1, limit: 5 } },
  ],
  ...['raft', 'multi-paxos'].map((protocol): [string, object] => [
    `an idle leader of ${protocol} that its followers still hear`,
    { ...idle, protocol, schedule: ['run 1s', cutOff] },
  ]),
])('%s passes', async (_, scenario) => {
  const file = join(folder, 'scenario.yaml');
  writeFileSync(file, JSON.stringify(scenario));
  writeFileSync(join(folder, 'rules.mjs'), RULES);
  const { code, out, err } = await cli(['run', file, '--no-trace', '--no-html']);
  expect(code, out + err).toBe(0);
});

test('a search checks progress after a schedule that leaves no quorum', () => {
  const written = subject(JSON.stringify({ ...split, protocol: 'raft' }));
  const { makeWorld, scope } = searchOf(written, { seed: '1' });
  expect(owesProgress(new SearchContext(makeWorld, scope, '1'))).toBe(true);
});
