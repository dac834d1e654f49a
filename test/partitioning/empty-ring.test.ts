/** The ring store is not blamed when no member is left. */
import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { cli, temporaryFolder } from '../cli/harness.ts';

const file = `${temporaryFolder()}/empty.yaml`;
const scenario = `name: all nodes leave
protocol: consistent-hashing
cluster_config: { nodes: 4 }
disk:
  sync_ms: 0
options:
  copies: 1
  write_quorum: 1
  read_quorum: 1
invariants:
  - consistent-hashing/copies-agree
network_assumptions:
  loss: 0
  duplicate: 0
  partition_probability: 0
seed: run/2
schedule:
  - fire n2 gossip
  - heal messages
  - request n3 leave-ring
  - request n2 leave-ring
  - request n4 put key=k1 value=2
  - request n1 leave-ring
  - request n4 leave-ring
expect:
  consistent-hashing/copies-agree: holds
duration: 4.06s
`;

test('nodes may keep their keys when all have left the ring', async () => {
  writeFileSync(file, scenario);
  expect(await cli([file, '--no-trace'])).toMatchObject({ code: 0 });
});
