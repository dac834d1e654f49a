/** The page starts with the story that the terminal prints. Each line links to its event. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { replayStory } from '../../sim/report/replay-story.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { chromiumPath, launch, missing, openPage } from './browser.ts';

const folder = temporaryFolder();
const trace = join(folder, 'run.msgpack');
const html = join(folder, 'run.html');

if (chromiumPath === null) console.log(missing);

test.skipIf(chromiumPath === null)('a run that holds opens with its story', async () => {
  const { out } = await cli(['scenarios/split-brain.yaml', '--out', trace]);
  await cli(['view', '--html', html, trace]);
  const browser = await launch();
  onTestFinished(() => browser.close());
  const { page, complaints } = await openPage(browser, pathToFileURL(html).href);
  const told = [...out.matchAll(/^ +\d+ ms {2}(.*)/gm)].map(([, text]) => text);
  expect(await page.locator('.story button').allTextContents()).toEqual(told);
  await page.click('.story button:has-text("n5 becomes leader")');
  await page.waitForSelector('#spoken:has-text("RequestVoteReply"):has-text("n5")');
  expect(complaints).toEqual([]);
});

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
