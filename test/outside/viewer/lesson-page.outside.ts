/** A lesson in Chromium: it asks with the picture in view, and never reveals later events. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { lessonsIn, play } from '../../../sim/report/viewer/lessons.ts';
import { siteOf } from '../../../sim/report/viewer/site.ts';
import { chromiumPath, launch, missing, openPage } from '../../viewer/browser.ts';
import { layoutProblems, projectors, settled } from '../../viewer/layout.ts';
import { isSoak } from '../../helpers/amount.ts';

const folder = mkdtempSync(join(tmpdir(), 'schism-lesson-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

if (chromiumPath === null) console.log(missing);
describe.skipIf(chromiumPath === null)('a lesson', () => {
  let browser: Browser;
  let paths: string[] = [];
  beforeAll(async () => {
    browser = await launch();
    const all = await lessonsIn(join(import.meta.dirname, '../../../scenarios'));
    const some = all.filter(({ id }) => isSoak || /figure-8$|commit-beyond-proof/.test(id));
    const played = await Promise.all(some.map(play));
    paths = some.map(({ id }) => `${id.replace('/', '-')}.html`);
    for (const { path, text } of siteOf(played)) writeFileSync(join(folder, path), text);
  });
  afterAll(() => browser.close());

  async function open(name: string) {
    const opened = await openPage(browser, pathToFileURL(join(folder, name)).href);
    await opened.page.emulateMedia({ reducedMotion: 'reduce' });
    await opened.page.setViewportSize(projectors[0]);
    return opened;
  }
  const said = (page: Page) => page.textContent('#lesson-text');
  const row = (page: Page, node: string) => page.textContent(`.logs tr:has(b:text("${node}"))`);
  async function press(page: Page, key: string, times = 1) {
    for (let i = 0; i < times; i++) await page.keyboard.press(key);
    await settled(page);
  }

  test('asks, tells beat by beat, can be changed, and ends with exercises', async () => {
    const { page, complaints } = await open('lessons-figure-8.html');
    await press(page, 'ArrowRight', 4);
    expect(await said(page)).toContain('May it commit the write now?');
    expect(await row(page, 'n1')).toMatch(/x=1t2(?! ✓)/);
    expect(await page.isDisabled('#lesson-next')).toBe(true);
    await page.click('text=Yes: a majority has it');
    await press(page, 'ArrowRight');
    expect(await row(page, 'n1')).toContain('x=1t2 ✓');
    expect(await row(page, 'n5')).toMatch(/on its disk.*no-op ct3/);
    await press(page, 'c');
    expect(await row(page, 'n1')).toContain('down');
    await press(page, 'q');
    expect(await said(page)).toContain('Now x=1 is on n1, n2 and n3');
    expect(await page.locator('.harm').count()).toBe(0);
    await press(page, 'ArrowRight', 3);
    expect(await said(page)).toMatch(/write is lost.*Your guess.*it may still be overwritten/s);
    expect(await row(page, 'n3')).not.toContain('x=1');
    expect(await page.textContent('.lamps')).toBe('✗ state machine safety');
    await press(page, 'ArrowRight');
    await page.click('.try');
    await page.waitForSelector('text=no client was told');
    expect(await page.textContent('.lamps')).toBe('✓ state machine safety');
    await page.keyboard.press('r');
    await page.click('#tab-scenario');
    expect(await page.inputValue('#scenario-text')).toMatch(/^(?!.*lesson:).*mutants: \[\]/s);
    await page.click('text=next lesson');
    expect(await page.textContent('h1')).toBe('How far may a follower commit?');
    await page.click('text=all lessons');
    expect(await page.locator('[data-lesson] b:visible').count()).toBe(1);
    expect(complaints).toEqual([]);
    await page.close();
  });

  test('is readable on a projector at every beat', async () => {
    for (const path of isSoak ? paths : paths.slice(0, 1)) {
      for (const size of projectors) {
        const { page } = await open(path);
        await page.setViewportSize(size);
        do {
          await settled(page);
          expect(await layoutProblems(page), path).toEqual([]);
          if (await page.isDisabled('#lesson-next')) await page.click('.question label');
          await page.keyboard.press('ArrowRight');
        } while ((await page.locator('.try').count()) === 0);
        expect(await layoutProblems(page), path).toEqual([]);
        await page.close();
      }
    }
  });
});
