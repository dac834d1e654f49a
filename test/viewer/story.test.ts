/** The page starts with the story that the terminal prints. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { replayStory } from '../../sim/report/replay-story.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';

const folder = temporaryFolder();
const trace = join(folder, 'run.msgpack');
const html = join(folder, 'run.html');

test('a shrunk trace has its story, and a cut one has none', () => {
  const bytes = readFileSync('traces/raft/commit-old-term.msgpack');
  expect(replayStory(bytes)?.moments.at(-1)?.text).toContain(
    'violation of raft/leader-completeness',
  );
  expect(replayStory(bytes.subarray(0, -20))).toBeNull();
});

test("a protocol of one's own is run for its story only with --story", async () => {
  const input =
    'name: lock\nprotocol: ./test/examples/lock.ts\ncluster_config: { nodes: 2 }\nseed: 1';
  await cli(['run', '-', '--out', trace], { input });
  await cli(['view', '--html', html, trace]);
  expect(readFileSync(html, 'utf8').includes('"story":null')).toBe(true);
  await cli(['view', '--story', '--html', html, trace]);
  expect(readFileSync(html, 'utf8').includes('"text":"Final state: ')).toBe(true);
});
