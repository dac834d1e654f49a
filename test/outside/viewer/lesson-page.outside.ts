/** A lesson in a real Chromium: it asks its question first, and never reveals later events. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { lessonsIn, play } from '../../../sim/viewer/lessons.ts';
import { siteOf } from '../../../sim/viewer/site.ts';
import { chromiumPath, launch, missing, openPage } from '../../viewer/browser.ts';

const folder = mkdtempSync(join(tmpdir(), 'schism-lesson-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

if (chromiumPath === null) console.log(missing);
describe.skipIf(chromiumPath === null)('a lesson', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launch();
    const all = await lessonsIn(join(import.meta.dirname, '../../../scenarios'));
    const some = all.filter(({ id }) => /figure-8$|commit-beyond-proof/.test(id));
    const played = await Promise.all(some.map(play));
    for (const { path, text } of siteOf(played)) writeFileSync(join(folder, path), text);
  });
  afterAll(() => browser.close());

  const open = (name: string) => openPage(browser, pathToFileURL(join(folder, name)).href);
  const rows = async (page: Page) =>
    Number(await page.getAttribute('[role=grid]', 'aria-rowcount')) - 1;
  const said = (page: Page) => page.textContent('#lesson-text');

  test('shows nothing of the run before its question is answered', async () => {
    const { page, complaints } = await open('raft-figure-8.html');
    expect(await said(page)).toContain('Is it committed now?');
    expect(await page.locator('[role=grid]').count()).toBe(0);
    expect(await page.textContent('body')).not.toMatch(/leader-completeness|overwritten, because/);
    await page.keyboard.press('End');
    expect(await page.isDisabled('#lesson-next')).toBe(true);
    await page.click('text=Yes: a majority has it');
    await page.click('#lesson-next');
    expect(await rows(page)).toBe(7);
    expect(complaints).toEqual([]);
    await page.close();
  });

  test('reveals the run beat by beat, forwards and back, and answers at the end', async () => {
    const { page, complaints } = await open('raft-figure-8.html');
    await page.click('text=Yes: a majority has it');
    const shown: number[] = [];
    for (const _beat of [1, 2, 3, 4, 5]) {
      await page.click('#lesson-next');
      shown.push(await rows(page));
    }
    expect(shown).toEqual([7, 14, 21, 27, 35]);
    expect(await said(page)).toMatch(/n5 wins term 5.*Your guess.*it may still be overwritten/s);
    expect(await page.textContent('[aria-label=violation]')).toContain('leader-completeness');
    await page.click('#lesson-back');
    expect(await rows(page)).toBe(27);
    expect(await page.locator('[aria-label=violation]').count()).toBe(0);
    await page.focus('[role=grid]');
    await page.keyboard.press('j');
    expect(await rows(page)).toBe(28);
    await page.keyboard.press('v');
    expect(await rows(page), 'no key leads past what comes next').toBe(29);
    expect(complaints).toEqual([]);
    await page.close();
  });

  test('can be completed with one key once its question is answered', async () => {
    const { page, complaints } = await open('raft-figure-8.html');
    await page.click('text=Yes: a majority has it');
    await page.focus('#lesson-next');
    await page.keyboard.press('Enter');
    await page.waitForSelector('#lesson-next:focus');
    await page.keyboard.press('Enter');
    expect(await rows(page)).toBe(14);
    expect(complaints).toEqual([]);
    await page.close();
  });

  test('ends with a change that is made by one click, and another lesson', async () => {
    const { page, complaints } = await open('raft-figure-8.html');
    await page.click('text=Yes: a majority has it');
    for (const _beat of [1, 2, 3, 4, 5, 6]) await page.click('#lesson-next');
    await page.click('.try');
    await page.waitForSelector('#rows-1');
    expect(await said(page)).toContain('no committed entry is overwritten');
    expect(await page.textContent('.notice')).toContain('no invariant is violated');
    await page.click('#tab-scenario');
    const text = await page.inputValue('#scenario-text');
    expect(text).toContain('mutants: []');
    expect(text).not.toContain('lesson:');
    await page.click('text=next lesson');
    expect(await page.textContent('h1')).toBe('Same position, different entry');
    await page.click('text=all lessons');
    const done = page.locator('[data-lesson] b:visible');
    expect(await done.count()).toBe(1);
    expect(complaints).toEqual([]);
    await page.close();
  });
});
