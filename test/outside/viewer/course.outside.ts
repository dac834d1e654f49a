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

/** Follows "next" from the open lesson until it is back at the index. Returns the titles. */
async function walk(page: Page, inspect?: (title: string) => Promise<void>): Promise<string[]> {
  const seen: string[] = [];
  while (!page.url().endsWith('/index.html') && seen.length <= all.length) {
    await settled(page);
    const title = await page.innerText('h1');
    const previous = await page.evaluate(`document.querySelector('[rel=prev]')?.title ?? null`);
    expect(previous).toBe(seen.length === 0 ? null : `previous lesson: ${seen.at(-1)}`);
    seen.push(title);
    await inspect?.(title);
    await page.evaluate(TO_THE_END);
    await follow(page, 'a.next');
  }
  return seen;
}

if (chromiumPath === null) console.log(missing);
describe.skipIf(chromiumPath === null)('the course', { timeout: 600_000 }, () => {
  let browser: Browser;
  beforeAll(async () => void (browser = await launch()));
  afterAll(() => browser.close());

  async function open(url: string) {
    const opened = await openPage(browser, url);
    await opened.page.emulateMedia({ reducedMotion: 'reduce' });
    await opened.page.setViewportSize(projectors[0]);
    return opened;
  }

  test('in a folder leads from its index through every lesson, and back', async () => {
    const { code, out } = await cli(['view', '--lessons', 'all', '--html', folder]);
    expect([code, out.trim()]).toEqual([0, join(folder, 'index.html')]);
    const { page, complaints } = await open(pathToFileURL(out.trim()).href);
    const cards = page.locator('li:has(svg path):has(.summary) h3');
    expect(await cards.allInnerTexts()).toEqual(titles.map((title, i) => `${i + 1} ${title}`));
    expect(await page.locator('h2').last().innerText()).toBe('Real bugs');
    await follow(page, 'a.begin');
    const problems: string[] = [];
    const seen = await walk(page, async (title) => {
      const found = [...(await openingProblems(page)), ...(await layoutProblems(page))];
      problems.push(...found.map((problem) => `${title}: ${problem}`));
    });
    expect(seen).toEqual(titles);
    expect(problems).toEqual([]);
    expect(await page.locator('[data-lesson] b:visible').count()).toBe(all.length);
    expect(complaints).toEqual([]);
  });

  test('is served around the lesson that is named', async () => {
    const { url, stop } = await served('--lessons', 'lessons/intro-why-replicate');
    try {
      const { page, complaints } = await open(url);
      expect(await page.innerText('h1')).toBe(titles[1]);
      await follow(page, '[rel=next]');
      await page.waitForSelector(`h1:text-is("${titles[2]}")`);
      await follow(page, '.course :text("all lessons")');
      await follow(page, 'li a:has-text("Why keep copies?")');
      await follow(page, '[rel=prev]');
      expect(await walk(page)).toEqual(titles);
      expect(complaints.filter((one) => !one.startsWith(`request: ${url}`))).toEqual([]);
    } finally {
      await stop();
    }
  });
});
