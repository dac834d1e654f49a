/** The manual's search for a mutant fails and passes as it says, for each consensus protocol. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { amount } from '../helpers/amount.ts';
import { slow } from '../helpers/slow.ts';
import { blocks } from './blocks.ts';

const folder = temporaryFolder();

const PAGE = 'docs/protocols.md';
const page = readFileSync(PAGE, 'utf8');
const command = /```sh\nnpx --no schism (.*)/.exec(page)?.[1] ?? '';

const PAXOS = `protocol: multi-paxos
cluster_config: { nodes: 3 }
mutants: [paxos-p1-ignores-accepted]
seed: 1
`;
const PBFT = `protocol: pbft
cluster_config: { nodes: 4 }
network_assumptions: { byzantine: true }
workload: { clients: 2 }
mutants: [pbft-quorum-2f]
seed: 1
`;

slow.each([
  {
    name: 'raft',
    scenario: blocks(PAGE, 'yaml')[0] ?? '',
    invariant: /reports a violation of `(.*?)`/.exec(page)?.[1],
  },
  { name: 'multi-paxos', scenario: PAXOS, invariant: 'multi-paxos/agreement' },
  { name: 'pbft', scenario: PBFT, invariant: 'pbft/agreement' },
])('the search finds a mutant of $name', async ({ name, scenario, invariant }) => {
  const file = join(folder, `${name}.yaml`);
  const args = command.split(' ').map((word) => (word === 'raft.yaml' ? file : word));

  writeFileSync(file, scenario);
  const failed = await cli([...args, '--out', folder]);
  expect(failed.out).toContain(`✗ ${invariant}: `);

  writeFileSync(file, scenario.replace(/^mutants:.*\n/m, ''));
  // The right protocol gets the runs that found the mutant, and at least those that a pass needs.
  const found = Number(/found in run (\d+)/i.exec(failed.out)?.[1]);
  const passed = await cli([...args, ...amount(['--runs', String(Math.max(found, 16))], [])]);
  expect(passed.code, passed.out).toBe(0);
});
