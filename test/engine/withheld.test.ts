/** Liveness is owed only by a cluster that gets its messages. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cli, temporaryFolder } from '../cli/harness.ts';

const folder = temporaryFolder();

test.each([
  ['continue', /✓ holds +raft\/liveness/],
  ['stop', /○ untested +raft\/liveness/],
])('a schedule that withholds all votes does not blame Raft (%s)', async (after, verdict) => {
  const [file, trace] = [join(folder, 'starved.yaml'), join(folder, 'starved.msgpack')];
  writeFileSync(
    file,
    `name: nobody hears the candidate
protocol: raft
cluster_config: { nodes: 3 }
invariants: [raft/liveness]
schedule: [${Array(30).fill('fire n1 election').join()}]
after_schedule: ${after}
duration: 15s
`,
  );
  expect((await cli([file, '--seed', '1', '--out', trace])).out).toMatch(verdict);
  expect((await cli(['replay', trace])).out).toContain('the same run');
});
