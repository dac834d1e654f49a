/** The filter, `until`, the step field and the tree of a state, in a real Chromium. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { chromiumPath, launch, missing, openPage, searched } from '../../viewer/browser.ts';
import { hidden } from '../../viewer/phone.ts';

const folder = temporaryFolder();

/** It runs in the page. */
const ROWS = `[...document.querySelectorAll('.row')].map((row) =>
  [row.id, row.innerText.replaceAll('\\n', ' '), row.querySelector('.text').innerText])`;

if (chromiumPath === null) console.log(missing);
describe.skipIf(chromiumPath === null)('queries', () => {
  let browser: Browser;
  let page: Page;
  let complaints: string[] = [];
  beforeAll(async () => void (browser = await launch()));
  afterAll(() => browser.close());
  afterEach(async () => {
    await page.close();
    expect(complaints).toEqual([]);
  });

  /** Opens the list of all events of a trace, or of a scenario's run. */
  async function view(file: string, hash = ''): Promise<void> {
    const trace = file.endsWith('.yaml') ? join(folder, 'run.msgpack') : file;
    const html = join(folder, 'run.html');
    if (trace !== file) await cli([file, '--out', trace]);
    expect((await cli(['view', '--html', html, trace])).code).toBe(0);
    ({ page, complaints } = await openPage(browser, pathToFileURL(html).href + hash));
    if (await page.isVisible('#tab-all-events')) await page.click('#tab-all-events');
  }

  async function enter(key: string, text: string): Promise<string> {
    await page.focus('[role=grid]');
    await page.keyboard.press(key);
    await page.keyboard.insertText(text);
    await page.keyboard.press('Enter');
    return searched(page);
  }
  const step = async () => Number(await page.inputValue('#step'));

  test.each([
    ['scenarios/split-brain.yaml', '#step=915'],
    ['traces/pbft/pbft-client-f-replies.msgpack', ''],
    ['test/viewer/programs.yaml', '#step=40'],
  ])('the text of each row in view of %s finds that row', async (file, hash) => {
    await view(file, hash);
    await searched(page);
    const rows: [id: string, whole: string, text: string][] = await page.evaluate(ROWS);
    expect(rows.length).toBeGreaterThan(10);
    await page.keyboard.press('/');
    for (const [id, whole, text] of rows) {
      await page.fill('#filter', whole);
      expect(await searched(page), whole).toMatch(/^1 of/);
      // The cursor stays on this row only if the next filter finds it too.
      await page.fill('#filter', '');
      await page.fill('#filter', text);
      await searched(page);
      expect(await page.getAttribute('.row[aria-selected=true]', 'id'), text).toBe(id);
      await page.fill('#filter', '');
    }
  });

  test('a filter is in view until Escape clears it, and takes the cursor along', async () => {
    await view('scenarios/split-brain.yaml', '#step=5');
    await page.keyboard.press('/');
    await page.keyboard.type('at>=3s');
    await searched(page);
    expect(await page.innerText('.row[aria-selected=true]')).toMatch(/^\d+\s300\d\.\d+ms/);
    expect(await page.innerText('#active-filter')).toContain('at>=3s');
    await page.keyboard.press('Escape');
    expect([await page.inputValue('#filter'), await searched(page)]).toEqual(['', '3,554 events']);
    expect(await enter('/', 'trem=2')).toBe('');
    expect(await page.innerText('#active-filter')).toContain('did you mean term?');
  });

  test('"until" and the step field go to a state or a time, or say why not', async () => {
    await view('scenarios/split-brain.yaml', '#step=5');
    await enter('u', 'n5.role == leader');
    expect(await step()).toBe(957);
    await enter('u', 'n5.rol = leader');
    expect(await page.innerText('.notice')).toContain('unknown field');
    await enter('u', 'at >= 1000');
    expect(await page.innerText('.notice')).toContain('but not after step 957');
    expect(await page.innerText('#spoken')).toMatch(/, 100\d\.\d+ms/);
    await enter('g', '2.5s');
    expect(await page.innerText('#spoken')).toMatch(/, 249\d\.\d+ms/);
    const before = await step();
    await enter('g', '1.5');
    expect(await step()).toBe(before);
    await page.focus('[role=grid]');
    await page.keyboard.press('End');
    const row = await page.locator('#row-0-3553').boundingBox();
    const notice = await page.locator('.notice').boundingBox();
    expect(Number(row?.y) + Number(row?.height)).toBeLessThanOrEqual(Number(notice?.y));
  });

  test('"until" names a program', async () => {
    await view('test/viewer/programs.yaml', '#step=0');
    await enter('u', 'raft.role = leader');
    expect(await page.innerText('.row[aria-selected=true]')).toContain('leads');
    await enter('u', 'raft-2.term > 99');
    expect(await page.innerText('.notice')).toContain('does not become true');
  });

  test('a long state is folded, with its change in view', async () => {
    await view('scenarios/split-brain.yaml', '#step=3000&tab=state');
    await enter('u', 'type:AppendEntries "+1"');
    expect(await page.locator('.tree li').count()).toBeLessThan(60);
    expect(await hidden(page, '.tree .changed:not(.changed ~ *)')).toEqual([]);
    await page.keyboard.press('Escape');
    await page.click('[aria-label="expand log.entries"]');
    expect(await page.locator('.tree li').count()).toBeGreaterThan(100);
    await page.click('[aria-label="expand log"]');
    expect(await page.locator('.tree li').count()).toBeLessThan(60);
  });
});
