/** Early warnings catch mutants, and blame no node for what a disk has lost. */
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { searchOf } from '../../sim/pipeline/index.ts';
import { explore } from '../../sim/search/index.ts';
import { cleanProtocol } from '../helpers/clean-protocols.ts';
import { runText } from '../helpers/scenario-run.ts';
import { onlyListed } from '../helpers/only-listed.ts';

test.each([
  ['multi-paxos/promise-on-disk', 'paxos-promise-not-persisted', 'multi-paxos'],
  ['quorum-register/counted-is-stored', 'abd-ack-before-fsync', 'quorum-register'],
  ['replication/counted-is-stored', 'replication-ack-before-fsync', 'replication'],
  ['partitioning/frozen-while-changed', 'shard-move-lost-update', 'range-partitioning'],
])('%s catches %s (seed 1)', (id, mutant, protocol) => {
  const subject = cleanProtocol(protocol, {
    nodes: 5,
    mutants: [mutant],
    invariants: [id],
    expect: 'violates',
  });
  const { found } = explore(searchOf(subject, { seed: '1' }), { runs: 100 });
  expect(found?.violation.invariant).toBe(id);
});

test('a sender is not blamed for a receiver whose disk fakes its syncs or is wiped', () => {
  const text = `name: a bad disk
protocol: consistent-cut
cluster_config: { nodes: 2 }
invariants: [consistent-cut/reliable-channels]
schedule:
  - disk: { nodes: n2, problem: lying-fsync }
  - run 500ms
  - wipe n2
  - run 200ms
  - restart n2
  - run 200ms
`;
  expect(runText(JSON.stringify(onlyListed(parse(text))), '1').violation).toBeNull();
});
