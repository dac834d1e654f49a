/** Overlapping partitions in the story. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cli, temporaryFolder } from './harness.ts';

const folder = temporaryFolder();

test('a second identical partition does not split the network again', async () => {
  const file = join(folder, 'cuts.yaml');
  const cut = 'partition: [[n1], [n2, n3]]';
  writeFileSync(
    file,
    `name: the same cut, twice at once
protocol: raft
cluster_config: { nodes: 3 }
duration: 4s
seed: 3
faults:
  - { at: 1s, ${cut}, for: 2s }
  - { at: 2s, ${cut}, for: 500ms }
  - { at: 2s, isolate: n1, for: 500ms }
`,
  );
  const { out } = await cli([file, '--no-trace']);
  expect(out.match(/The network splits.*/g)).toEqual(['The network splits: n1 | n2 n3']);
  expect(out.match(/Another partition leaves the sides unchanged.*/g)?.length).toBe(2);
  expect(out.match(/The network heals/g)?.length).toBe(1);
});
