/** In Chromium: a student walks the whole course, from the server and from a folder. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { lessonsIn } from '../../../sim/report/viewer/index.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { chromiumPath, launch, missing, openPage } from '../../viewer/browser.ts';
import { layoutProblems, projectors, settled } from '../../viewer/layout.ts';
import { openingProblems } from '../../viewer/opening.ts';
import { hiddenInLesson, PHONE } from '../../viewer/phone.ts';
import { served } from '../../viewer/served.ts';

const folder = join(temporaryFolder(), 'the course');
const all = await lessonsIn(join(import.meta.dirname, '../../../scenarios'));
const titles = all.map(({ lesson }) => lesson.title);

async function follow(page: Page, selector: string): Promise<void> {
  await Promise.all([page.waitForEvent('load'), page.locator(selector).dispatchEvent('click')]);
}

/** Clicks "next" through every beat, without waiting for the picture. */
const TO_THE_END = `(async () => {
  for (let next; (next = document.querySelector('#lesson-next')); ) {
    next.click();
    await new Promise((resolve) => setTimeout(resolve));
  }
})()`;

/** Follows the arrow key from the open lesson until it is back at the index. Returns the titles. */
async function walk(page: Page, inspect: () => Promise<string[]>): Promise<string[]> {
  const seen: string[] = [];
  const problems: string[] = [];
  while (!page.url().endsWith('/index.html') && seen.length <= all.length) {
    await settled(page);
    const title = await page.innerText('h1');
    const previous = await page.evaluate(`document.querySelector('[rel=prev]')?.title ?? null`);
    expect(previous).toBe(seen.length === 0 ? null : `previous lesson: ${seen.at(-1)}`);
    seen.push(title);
    problems.push(...(await inspect()).map((problem) => `${title}: ${problem}`));
    await page.evaluate(TO_THE_END);
    await Promise.all([page.waitForEvent('load'), page.keyboard.press('ArrowRight')]);
  }
  expect(problems).toEqual([]);
  return seen;
}

if (chromiumPath === null) console.log(missing);
describe.skipIf(chromiumPath === null)('the course', { timeout: 600_000 }, () => {
  let browser: Browser;
  beforeAll(async () => void (browser = await launch()));
  afterAll(() => browser.close());

  const open = (url: string, viewport: { width: number; height: number }) =>
    openPage(browser, url, { viewport, reducedMotion: 'reduce' });

  test('in a folder leads from its index through every lesson, and back', async () => {
    const { code, out } = await cli(['view', '--lessons', 'all', '--html', folder]);
    expect([code, out.trim()]).toEqual([0, join(folder, 'index.html')]);
    const { page, complaints } = await open(pathToFileURL(out.trim()).href, projectors[0]);
    const cards = page.locator('li:has(svg path):has(.summary) h3');
    expect(await cards.allInnerTexts()).toEqual(titles.map((title, i) => `${i + 1} ${title}`));
    const count = (selector: string) => page.locator(selector).count();
    expect(await count('li:last-child .action')).toBe(await count('section'));
    expect(await count('[data-lesson] .mark')).toBe(
      all.filter(({ lesson }) => lesson.challenge).length,
    );
    await follow(page, 'a.begin');
    const inspect = async () => [...(await openingProblems(page)), ...(await layoutProblems(page))];
    expect(await walk(page, inspect)).toEqual(titles);
    expect(await page.locator('[data-lesson] b:visible').count()).toBe(all.length);
    expect(complaints).toEqual([]);
  });

  test('is served around the lesson that is named, and every screen fits a phone', async () => {
    const { url, stop } = await served('--lessons', 'lessons/intro-majority');
    try {
      const { page, complaints } = await open(url, PHONE);
      expect(await page.innerText('h1')).toBe(titles[1]);
      await follow(page, '[rel=next]');
      await page.waitForSelector(`h1:text-is("${titles[2]}")`);
      await follow(page, '.course :text("all lessons")');
      await follow(page, 'li a:has-text("What is a majority for?")');
      await follow(page, '[rel=prev]');
      expect(await walk(page, () => hiddenInLesson(page))).toEqual(titles);
      expect(complaints.filter((one) => !one.startsWith(`request: ${url}`))).toEqual([]);
    } finally {
      await stop();
    }
  });
});
