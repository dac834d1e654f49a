/** The page starts with the story that the terminal prints. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { replayStory } from '../../sim/report/replay-story.ts';
import { arrowTo } from '../../sim/report/viewer/model/arrows.ts';
import { drawnSteps } from '../../sim/report/viewer/model/drawn-steps.ts';
import { withStory } from '../../sim/trace/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { opened } from './examples.ts';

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

slow("a protocol of one's own is run for a missing story only with --story", async () => {
  const input =
    'name: lock\nprotocol: ./test/examples/lock.ts\ncluster_config: { nodes: 2 }\nseed: 1';
  await cli(['run', '-', '--out', trace], { input });
  await cli(['view', '--html', html, trace]);
  expect(readFileSync(html, 'utf8').includes('"text":"Final state: ')).toBe(true);
  writeFileSync(trace, withStory(readFileSync(trace), null));
  await cli(['view', '--html', html, trace]);
  expect(readFileSync(html, 'utf8').includes('"story":null')).toBe(true);
  await cli(['view', '--story', '--html', html, trace]);
  expect(readFileSync(html, 'utf8').includes('"text":"Final state: ')).toBe(true);
});

test('the diagram has the first election of a story, and without one the last messages', () => {
  const bytes = readFileSync('traces/raft/commit-old-term.msgpack');
  const store = opened(bytes);
  const last = store.count - 1;
  const { arrivals } = drawnSteps(store, replayStory(bytes)?.moments ?? [], last);
  expect(store.event(arrivals[0] ?? 0).payload).toMatchObject({ type: 'RequestVote', term: 1 });
  expect(drawnSteps(store, [], last).arrivals).toEqual(arrivals.slice(-8));
});

slow('the diagram of programs has both requests, and no handshake (seed 1)', async () => {
  writeFileSync(
    join(folder, 'bank.cjs'),
    `let charges = 0;
    require('http').createServer((_, response) => {
      if (++charges > 1) throw new Error('charged twice');
      response.writeHead(503, { connection: 'close' }).end();
    }).listen(80);`,
  );
  writeFileSync(
    join(folder, 'shop.cjs'),
    "setInterval(() => fetch('http://bank/', { method: 'POST' }), 200);",
  );
  const file = join(folder, 'shop.yaml');
  writeFileSync(file, 'programs: { bank: { run: ./bank.cjs }, shop: { run: ./shop.cjs } }');
  await cli([file, '--seed', '1', '--machine', 'mild', '--out', trace]);
  const source = /id="schism-source" type="application\/json">([^<]*)/.exec(
    readFileSync(html, 'utf8'),
  );
  const store = opened(readFileSync(trace));
  const { arrivals } = drawnSteps(store, JSON.parse(source?.[1] ?? '').story, store.count - 1);
  expect(arrivals.map((index) => arrowTo(store, index).type)).toEqual(['POST', '503', 'POST']);
});
