/** The pages that `schism view --html` writes, in a real Chromium. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { chromiumPath, launch, missing, openPage } from '../../viewer/browser.ts';
import { recorded } from '../../viewer/examples.ts';

const folder = temporaryFolder();
const [trace, html] = [join(folder, 'run.msgpack'), join(folder, 'run.html')];

const scenario = `name: a lock that n1 lends to the others
protocol: ./test/examples/lock.ts
cluster_config: { nodes: 3 }
options: { lease: true }
duration: 2s
invariants: [lock/mutual-exclusion]
`;

const compiled = `name: a primary in C
protocol: ./scenarios/compiled/backup.wasm
cluster_config: { nodes: 3 }
workload: { clients: 1 }
duration: 300ms
`;

if (chromiumPath === null) console.log(missing);
describe.skipIf(chromiumPath === null)('the page', () => {
  let browser: Browser;
  beforeAll(async () => void (browser = await launch()));
  afterAll(() => browser.close());

  async function view() {
    expect((await cli(['view', '--html', html, trace])).code).toBe(0);
    return openPage(browser, pathToFileURL(html).href);
  }

  test('of a run that holds opens with its story, whose lines link to events', async () => {
    const { out } = await cli(['scenarios/split-brain.yaml', '--out', trace]);
    const { page, complaints } = await view();
    const told = [...out.matchAll(/^ +\d+ ms {2}(.*)/gm)].map(([, text]) => text);
    expect(await page.locator('.story button').allTextContents()).toEqual(told);
    await page.click('.story button:has-text("n5 becomes leader")');
    await page.waitForSelector('#spoken:has-text("RequestVoteReply"):has-text("n5")');
    expect(complaints).toEqual([]);
  });

  test("of a history's violation has bars, and room for a dozen events", async () => {
    await cli(['scenarios/raft/stale-read.yaml', '--out', trace]);
    const { page, complaints } = await view();
    await page.setViewportSize({ width: 1366, height: 768 });
    const bars = page.locator('.operations .in-conflict .bar');
    const write = await bars.first().boundingBox();
    const read = await bars.last().boundingBox();
    expect(Number(write?.x) + Number(write?.width)).toBeLessThan(Number(read?.x));
    const diagram = await page.locator('[role=grid]').boundingBox();
    expect(768 - Number(diagram?.y)).toBeGreaterThanOrEqual(40 + 12 * 24);
    expect(complaints).toEqual([]);
  });

  test('keeps long names of lanes apart', async () => {
    const file = join(folder, 'many.yaml');
    writeFileSync(join(folder, 'idle.mjs'), 'setInterval(() => {}, 100);');
    writeFileSync(file, 'programs: { customer: { run: ./idle.mjs, count: 9 } }\nduration: 1s');
    await cli([file, '--seed', '1', '--out', trace]);
    const { page } = await view();
    await page.setViewportSize({ width: 1366, height: 768 });
    const names = page.locator('.names .name');
    await names.nth(8).waitFor();
    const [first, second] = [await names.nth(0).boundingBox(), await names.nth(1).boundingBox()];
    expect(Number(first?.x) + Number(first?.width)).toBeLessThan(Number(second?.x));
  });

  test.each([
    { what: 'module', text: scenario, type: 'Grant' },
    { what: 'compiled core', text: compiled, type: 'Update' },
  ])('that is written in the folder of a $what forks its run', async ({ text, type }) => {
    writeFileSync(trace, await recorded(text, '1'));
    const { page, complaints } = await view();
    await page.fill('#filter', `type:${type}`);
    await page.focus('[role=grid]');
    await page.keyboard.press('Home');
    await page.click('text=What if it had been lost?');
    await page.click('#run-fork');
    await page.waitForSelector('#forked');
    expect(await page.textContent('#forked')).toMatch(
      new RegExp(`After step \\d+: drop n\\d<-n1 ${type}`),
    );
    expect(await page.locator('[role=grid]').count()).toBe(2);
    expect(complaints).toEqual([]);
  });
});
