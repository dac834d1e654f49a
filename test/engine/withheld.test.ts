/** Liveness is required only of a cluster whose messages are delivered. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();

const times = (steps: string) => Array(30).fill(steps).join();
const stands = 'fire n1 election';
const holds = /✓ holds +raft\/liveness/;

slow.each([
  ['that never arrive', times(stands), '', holds],
  ['that never arrive, to the end', times(stands), 'after_schedule: stop', /○ untested +raft/],
  ['of short elections', times(stands), 'options: { election_timeout_ms: [20, 40] }', holds],
  ['that are held', `${stands}, hold n2<-n1 RequestVote, ${times(stands)}`, '', holds],
  [
    'that come one election late',
    `${stands}, ${times(`deliver n2<-n1 RequestVote, ${stands}, deliver n1<-n2 RequestVoteReply`)}`,
    '',
    holds,
  ],
])('Raft is not blamed for votes %s, nor in the replay', async (_which, steps, more, verdict) => {
  const [file, trace] = [join(folder, 'starved.yaml'), join(folder, 'starved.msgpack')];
  writeFileSync(
    file,
    `name: a candidate waits for a vote
protocol: raft
cluster_config: { nodes: 2 }
disk: { sync_ms: 0 }
invariants: [raft/liveness]
schedule: [${steps}]
${more}
duration: 15s
`,
  );
  expect((await cli([file, '--seed', '1', '--out', trace, '-v'])).out).toMatch(verdict);
  expect((await cli(['replay', trace])).out).toContain('the same run');
});
