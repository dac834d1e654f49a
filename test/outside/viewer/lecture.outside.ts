/** In Chromium: a teacher's own lessons and protocol, from a session or a failure to the pages. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { cli } from '../../cli/harness.ts';
import { chromiumPath, launch, missing, openPage } from '../../viewer/browser.ts';
import { settled } from '../../viewer/layout.ts';
import { election, writeFiles } from '../../viewer/teacher.ts';

const root = join(import.meta.dirname, '../../..');
const folder = mkdtempSync(join(tmpdir(), 'schism-lecture-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const lock = readFileSync(join(root, 'test/examples/lock.ts'), 'utf8');
const MARKUP = 'مرحبا 选举 </script><img src=x onerror=alert(1)> $&';
const PANEL = `
export const panel = {
  columns: 'book',
  legend: 'What a node has written down.',
  epochText: (loan) => 'loan ' + loan,
  lead: (state) => protocol.observe(state),
  row: ({ holder }) => ({
    cells: [{ at: 'lent', text: 'to ' + (holder ?? 'none'), stage: 'held', content: '' }],
  }),
};`;

async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) {
    await page.keyboard.press(key);
    await settled(page);
  }
}

/** Goes on until the page shows what `selector` matches. */
async function advanceTo(page: Page, selector: string): Promise<void> {
  for (let i = 0; i < 60 && (await page.locator(selector).count()) === 0; i++) {
    await press(page, 'ArrowRight');
  }
  expect(await page.locator(selector).count(), selector).toBeGreaterThan(0);
}

async function savedLesson(page: Page): Promise<string> {
  await page.click('#more');
  const [download] = await Promise.all([page.waitForEvent('download'), page.click('#save-lesson')]);
  return readFileSync(await download.path(), 'utf8');
}

if (chromiumPath === null) console.log(missing);
describe.skipIf(chromiumPath === null)("a teacher's lecture", () => {
  const before = process.cwd();
  let browser: Browser;
  beforeAll(async () => {
    browser = await launch();
    process.chdir(folder);
  });
  afterAll(async () => {
    process.chdir(before);
    await browser.close();
  });

  async function view(...words: string[]) {
    const { code, out, err } = await cli(['view', ...words]);
    expect(code, err).toBe(0);
    const url = pathToFileURL(out.trim()).href;
    const opened = await openPage(browser, 'data:text/html,<h1>empty</h1>');
    // With reduced motion from the start, a live cluster waits for the keys.
    await opened.page.emulateMedia({ reducedMotion: 'reduce' });
    await opened.page.goto(url);
    await opened.page.waitForSelector('h1');
    return opened;
  }

  test('a folder becomes an index and its pages, whose captions stay text', async () => {
    writeFiles(folder, {
      'week 3/10-last.yaml': election,
      'week 3/2 #选举.yaml': election.replaceAll(/(?<=title: |say: ).*/g, () => `'${MARKUP}'`),
    });
    const { page, complaints } = await view('--lessons', 'week 3', '--html', 'pages');
    expect(await page.locator('h3').allTextContents()).toEqual([`1 ${MARKUP}`, '2 Die erste Wahl']);
    await page.click('li a');
    expect(await page.textContent('.say')).toBe(MARKUP);
    await advanceTo(page, 'a.next');
    await page.click('a.next');
    await page.waitForSelector('.say:has-text("n1 hört nichts")');
    expect(await page.title()).toBe('Die erste Wahl · Schism');
    expect(complaints).toEqual([]);
  });

  test('neither the folder of its page nor a plain scenario hides a shipped lesson', async () => {
    writeFiles(folder, { 'figure-8/index.html': '', 'figure-8.yaml': 'protocol: raft' });
    const html = ['--html', 'figure-8/index.html'];
    expect((await cli(['view', '--lessons', 'figure-8', ...html])).code).toBe(0);
    expect((await cli(['view', '--lessons', './figure-8', ...html])).code).toBe(2);
  });

  test('a failure becomes a lesson with empty captions', async () => {
    await cli(['run', join(root, 'scenarios/lessons/vote-forgotten.yaml'), '--out', 'bug.msgpack']);
    const failure = await view('--html', 'bug.html', 'bug.msgpack');
    await expect
      .poll(
        async () => {
          await failure.page.keyboard.press('r');
          return failure.page.locator('.stage').count();
        },
        { timeout: 30_000 },
      )
      .toBe(1);
    const text = await savedLesson(failure.page);
    expect(text.match(/say: ''/g)).toHaveLength(3);
    writeFiles(folder, { 'bug.yaml': text });
    const { page, complaints } = await view('--lessons', 'bug.yaml', '--html', 'lesson.html');
    await advanceTo(page, '.lamps .violated:has-text("election safety")');
    expect(await page.textContent('.rule-line')).toMatch(/^Broken on purpose.*forgets its vote/);
    expect([...failure.complaints, ...complaints]).toEqual([]);
  });

  test('a module without invariants or a panel runs live too', async () => {
    writeFiles(folder, { 'bare.ts': lock.replace('export const invariants', 'const unused') });
    const { page, complaints } = await view('--live', 'bare.ts', '--html', 'bare.html');
    await advanceTo(page, '.ring :text("holder")');
    expect(complaints).toEqual([]);
  });

  test('an own protocol runs live, fails by hand, and becomes a lesson that forks', async () => {
    writeFiles(folder, { 'locks/lock.ts': lock.replace('lease: false', 'lease: true') + PANEL });
    const red = '.lamps .violated:has-text("mutual exclusion")';
    const live = await view('--live', 'locks/lock.ts', '--html', 'live.html');
    expect(await live.page.textContent('.logs')).toContain('to none');
    await advanceTo(live.page, '.ring :text("holder")');
    const holder = /to n(\d)/.exec((await live.page.textContent('.logs')) ?? '')?.[1] ?? '';
    // The holder is paused while its lease ends.
    await press(live.page, holder, 'p', '1', 'e');
    await advanceTo(live.page, red);
    const text = (await savedLesson(live.page)).replaceAll('./locks/', './');
    writeFiles(folder, { 'locks/lease.yaml': text.replace("say: ''", 'say: Le bail') });
    const { page, complaints } = await view('--lessons', 'locks/lease', '--html', 'lease.html');
    expect(await page.textContent('.say')).toBe('Le bail');
    await advanceTo(page, `.logs :text("to n${holder}")`);
    await press(page, 'c');
    await page.waitForSelector('text=You have changed the run');
    await press(page, 'q');
    await advanceTo(page, red);
    expect([...live.complaints, ...complaints]).toEqual([]);
  });
});
