/** The pages that `schism view --html` writes, in a real Chromium. */
import { writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { chromiumPath, launch, missing, openPage, searched } from '../../viewer/browser.ts';
import { hidden, PHONE } from '../../viewer/phone.ts';
import { recorded, storedTrace } from '../../viewer/examples.ts';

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

/** The labels of the message diagram that lie across an earlier one. It runs in the page. */
const OVERLAPPING_LABELS = `[...document.querySelectorAll('.sequence text')]
  .map((label) => [label.textContent, label.getBoundingClientRect()])
  .filter(([, a], i, all) => all.slice(0, i).some(([, b]) =>
    a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom))
  .map(([text]) => text)`;

if (chromiumPath === null) console.log(missing);
describe.skipIf(chromiumPath === null)('the page', () => {
  let browser: Browser;
  beforeAll(async () => void (browser = await launch()));
  afterAll(() => browser.close());

  async function view() {
    expect((await cli(['view', '--html', html, trace])).code).toBe(0);
    return openPage(browser, pathToFileURL(html).href);
  }

  test('of a run that holds opens at its two leaders, and moves by lines', async () => {
    const { out } = await cli(['scenarios/split-brain.yaml', '--out', trace]);
    const { page, complaints } = await view();
    const told = [...out.matchAll(/^ +\d+ ms {2}(.*)/gm)].map(([, text]) => text);
    expect(await page.locator('.story .line').allTextContents()).toEqual(told);
    expect(await page.innerText('.logs')).toMatch(/38 ≠.*★ n1 leader.*★ n5 leader/s);
    expect(await page.locator('.story code:has-text("longest gap")').count()).toBe(1);
    const current = () => page.textContent('.story [aria-current=true] .line');
    await page.keyboard.press('Home');
    for (const line of told) {
      expect(await current()).toBe(line);
      await page.click('[aria-label="next line"]');
    }
    await page.goto(`${pathToFileURL(html).href}#step=500`);
    await page.reload();
    expect(await page.inputValue('#step')).toBe('500');
    await page.click('[aria-label="next line"]');
    expect(await current()).toContain('The network splits');
    await page.click('.story button:has-text("n5 becomes leader")');
    await page.waitForSelector('#spoken:has-text("RequestVoteReply"):has-text("n5")');
    await page.click('.line:has-text("The network heals")');
    const columns = page.locator('.logs thead th');
    expect(await columns.allTextContents()).toContain('… 38 ≠');
    await page.click('.logs button');
    await columns.nth(90).waitFor();
    expect(complaints).toEqual([]);
  });

  test("of a history's violation opens with the bars of its operations", async () => {
    await cli(['scenarios/raft/stale-read.yaml', '--out', trace]);
    const { page, complaints } = await view();
    await page.setViewportSize({ width: 1366, height: 768 });
    const bars = page.locator('.operations .in-conflict .bar');
    const write = await bars.first().boundingBox();
    const read = await bars.last().boundingBox();
    expect(Number(write?.x) + Number(write?.width)).toBeLessThan(Number(read?.x));
    expect(complaints).toEqual([]);
  });

  test('of a failure opens on the answer, and a line expands to its events', async () => {
    await cli(['scenarios/raft/figure-8.yaml', '--out', trace]);
    const { page, complaints } = await view();
    await page.setViewportSize({ width: 1366, height: 768 });
    expect(await page.textContent('h1')).toMatch(/^n5 leads term 5 without entry 2/);
    expect(await page.innerText('.logs')).toMatch(/2 ≠.*★ n5 leader\s+term 5/s);
    const logs = await page.locator('.logs').boundingBox();
    expect(Number(logs?.y) + Number(logs?.height)).toBeLessThan(768);
    const sizes = `new Set([...document.querySelectorAll('.app *')]
      .filter((one) => one.checkVisibility()).map((one) => getComputedStyle(one).fontSize)).size`;
    expect(await page.evaluate(sizes)).toBeLessThanOrEqual(4);
    expect(await page.locator('[role=grid], #panel, #filter:visible').count()).toBe(0);

    await page.goto(`${pathToFileURL(html).href}#step=26`);
    await page.click('.story [aria-current=true]:has-text("n1 commits") [aria-label=expand]');
    expect(await page.textContent('.story .events')).toMatch(/26 n\d → n1 AppendEntriesReply/);
    await page.click('#tab-all-events');
    expect(await page.getAttribute('.row[aria-selected=true]', 'id')).toBe('row-0-26');

    await page.click('#more');
    await page.keyboard.press('Escape');
    expect(await page.isVisible('#menu')).toBe(false);
    expect(complaints).toEqual([]);
  });

  test('of a failure leads the eye to the marked steps, also on a phone', async () => {
    await cli(['scenarios/raft/figure-8.yaml', '--out', trace]);
    const { page, complaints } = await view();
    const styles = (selector: string, property: string): Promise<string[]> =>
      page.evaluate(`[...new Set([...document.querySelectorAll('${selector}')]
        .map((one) => getComputedStyle(one).${property}))]`);
    expect(await styles('.story .line', 'color')).toEqual(await styles('h1', 'color'));
    const tinted = await styles('.story li:has(.bad)', 'backgroundColor');
    expect(tinted).toHaveLength(1);
    expect(await styles('.story li:not(:has(.bad))', 'backgroundColor')).not.toContain(tinted[0]);
    await page.click('#tab-why');
    expect(await styles('.chain li', 'listStyleType')).toEqual(['none']);
    await page.click('#tab-messages');
    await page.waitForSelector('.sequence .label.marked');
    expect(await page.evaluate(OVERLAPPING_LABELS)).toEqual([]);

    await page.click('#tab-logs');
    await page.setViewportSize(PHONE);
    await page.locator('.story .line').first().click();
    const seen = new Set<string>();
    for (const key of ['End', 'k', 'Home', 'j', 'j', 'j', 'j', 'j', 'j']) {
      await page.keyboard.press(key);
      const needed = '.logs tbody tr, .story [aria-current=true] .line, .runs > .strip';
      expect(await hidden(page, needed), key).toEqual([]);
      seen.add(await page.innerText('.logs'));
    }
    expect(seen.size).toBeGreaterThan(2);
    // Where the rows do not fit, that of the step's node is in view.
    await page.setViewportSize({ ...PHONE, height: 420 });
    await page.keyboard.press('End');
    expect(await hidden(page, '.logs tbody tr')).not.toEqual([]);
    expect(await hidden(page, '[data-row=n5]')).toEqual([]);
    expect(complaints).toEqual([]);
  });

  test("of a class has its terms, and none of the host's fields", async () => {
    const file = join(folder, 'class.yaml');
    const node = relative(folder, join(import.meta.dirname, '../../examples/election/node.ts'));
    writeFileSync(file, `protocol: ${node}\ncluster_config: { nodes: 3 }\nduration: 1s`);
    await cli([file, '--seed', '1', '--out', trace]);
    const { page } = await view();
    await page.click('#tab-state');
    expect(await page.innerText('#panel')).toMatch(/^[^$]*disk[^$]*$/);
    await page.click('#tab-step');
    await page.keyboard.press('/');
    await page.fill('#filter', 'type:RequestVote');
    await page.click('.row.leader');
    // The list draws only the rows in view, and may still be scrolling. So it is any election.
    expect(await page.textContent('.sequence')).toMatch(/term \d★/);
    expect(await page.innerText('main')).toMatch(/^[^$]*"granted": true[^$]*$/);
  });

  test('of scripted requests lists them, and names each once', async () => {
    writeFileSync(trace, storedTrace('append-accepts-gap'));
    const { page } = await view();
    await page.click('#tab-clients');
    expect(await page.innerText('#panel')).toMatch(/client → n\d: put/);
    await cli(['scenarios/split-brain.yaml', '--out', trace]);
    const other = (await view()).page;
    await other.fill('#step', '4');
    await other.click('#tab-messages');
    expect(await other.textContent('.sequence')).toMatch(/^(?!.*get get).*get k1/);
  });

  test('keeps long names of lanes apart', async () => {
    const file = join(folder, 'many.yaml');
    writeFileSync(join(folder, 'idle.mjs'), 'setInterval(() => {}, 100);');
    writeFileSync(file, 'programs: { customer: { run: ./idle.mjs, count: 9 } }\nduration: 1s');
    await cli([file, '--seed', '1', '--out', trace]);
    const { page } = await view();
    await page.setViewportSize({ width: 1366, height: 768 });
    await page.keyboard.press('/');
    await page.fill('#filter', 'kind:timer');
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
    await page.click('#tab-step');
    await page.click('#more');
    await page.fill('#filter', `type:${type}`);
    await searched(page);
    await page.focus('[role=grid]');
    await page.keyboard.press('Home');
    await page.click('text=What if it had been lost?');
    await page.click('#run-fork');
    await page.waitForSelector('#forked');
    expect(await page.textContent('#forked')).toMatch(
      new RegExp(`After step \\d+: drop n1 → n\\d ${type}`),
    );
    expect(await page.locator('[role=grid]').count()).toBe(2);
    expect(complaints).toEqual([]);
  });
});
