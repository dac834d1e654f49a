/** A lesson in Chromium: it asks with the picture in view, and never reveals later events. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { lessonsIn, play } from '../../../sim/report/viewer/lessons.ts';
import { courseOf } from '../../../sim/report/viewer/site.ts';
import { chromiumPath, launch, missing, openPage } from '../../viewer/browser.ts';
import { layoutProblems, projectors, settled, wordsBeside } from '../../viewer/layout.ts';
import { isSoak } from '../../helpers/amount.ts';

const USUAL = /figure-8$|commit-beyond-proof|paxos-duel|paxos-holes|equivocating|quorums-apart/;
const PHONE = { width: 390, height: 844 };

const folder = mkdtempSync(join(tmpdir(), 'schism-lesson-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

if (chromiumPath === null) console.log(missing);
describe.skipIf(chromiumPath === null)('a lesson', () => {
  let browser: Browser;
  let paths: string[] = [];
  beforeAll(async () => {
    browser = await launch();
    const all = await lessonsIn(join(import.meta.dirname, '../../../scenarios'));
    const some = all.filter(({ id }) => isSoak || USUAL.test(id));
    const played = await Promise.all(some.map(play));
    paths = some.map(({ id }) => `${id.replace('/', '-')}.html`);
    for (const { path, text } of courseOf(played)) writeFileSync(join(folder, path), text());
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
    await press(page, 'ArrowRight', 3);
    expect(await said(page)).toContain('May it commit the write now?');
    expect(await row(page, 'n1')).toMatch(/2x=1(?! ✓)/);
    expect(await row(page, 'n3')).toContain('x=1');
    await page.click('text=Yes: a majority has it');
    await press(page, 'ArrowRight');
    expect(await row(page, 'n1')).toContain('2x=1 ✓');
    expect(await row(page, 'n5')).toMatch(/on its disk:23/);
    await press(page, 'c');
    expect(await page.textContent('[data-node=n1]')).toContain('down');
    await press(page, 'q');
    expect(await said(page)).toContain('n1 counts three replicas');
    expect(await page.locator('.harm').count()).toBe(0);
    await press(page, 'ArrowRight', 3);
    expect(await said(page)).toMatch(/write is lost.*Your guess.*it may still be overwritten/s);
    expect(await row(page, 'n3')).not.toContain('x=1');
    expect(await row(page, 'n1')).toContain('2x=1 ✓');
    expect(await page.textContent('.lamps')).toBe('✗ state machine safety');
    await press(page, 'ArrowRight');
    await page.click('.try');
    await page.waitForSelector('text=no client was told');
    // No server commits anything in this run, so the invariant has nothing to check.
    expect(await page.textContent('.lamps')).toBe('○ state machine safety');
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

  test('shows a bug, and then the same run with the rule restored', async () => {
    const { page, complaints } = await open('lessons-bug-quorums-apart.html');
    await press(page, 'ArrowRight', 7);
    expect(await said(page)).toContain('The answer: n2 can choose another value');
    expect(await page.textContent('.lamps')).toBe('✗ agreement');
    await press(page, 'ArrowRight', 2);
    expect(await said(page)).toContain('with the rule restored');
    expect(await page.textContent('.lamps')).toBe('✓ agreement');
    expect(await row(page, 'n2')).not.toContain('x=2');
    await page.waitForURL(/beat=10/);
    await page.reload();
    await settled(page);
    expect(await page.textContent('.lamps')).toBe('✓ agreement');
    await press(page, 'ArrowLeft', 2);
    expect(await row(page, 'n2')).toContain('x=2');
    await press(page, 'ArrowRight', 3);
    // An exercise changes the scenario as it is written, with its bug.
    await page.click('.try');
    await page.waitForSelector('text=Any two quorums of two overlap');
    await page.keyboard.press('r');
    await page.click('#tab-scenario');
    expect(await page.inputValue('#scenario-text')).toContain('paxos-quorums-stop-overlapping');
    expect(complaints).toEqual([]);
    await page.close();
  });

  test('finishes a running animation at the next "next"', async () => {
    const { page } = await open('lessons-figure-8.html');
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    // With this clock, no animation ends by itself.
    await page.evaluate('void (performance.now = () => 0)');
    await press(page, 'PageDown', 3);
    expect(await row(page, 'n3')).toContain('x=1');
    await page.close();
  });

  test('colours values, fills quorums, and explains a symbol once', async () => {
    const { page } = await open('lessons-equivocating-primary.html');
    await settled(page);
    expect(await page.innerText('.new-symbols')).toContain('⚑ Byzantine');
    await press(page, 'PageDown', 2);
    expect(await page.innerText('.new-symbols')).not.toContain('⚑');
    const colour = async (selector: string) =>
      /--colour: (#\w+)/.exec((await page.getAttribute(selector, 'style')) ?? '')?.[1];
    expect(await colour('.slot[title="x=1"]')).not.toBe(await colour('.slot[title="x=2"]'));
    for (const value of ['x=1', 'x=2']) {
      const vote = await colour(`.message:has-text("Prepare ${value}")`);
      expect(vote).toBe(await colour(`.slot[title="${value}"]`));
    }
    const prepares = page.locator('tr:has(b:text("n3")) [aria-label^=prepare] .given');
    expect(await prepares.count()).toBe(2);
    await press(page, 'ArrowRight');
    expect(await prepares.count()).toBe(3);
    const oneClickAway = { legend: '.legend :text("⚑")', faults: '[data-key=c]', events: '.rows' };
    for (const [name, selector] of Object.entries(oneClickAway)) {
      expect(await page.isVisible(selector), name).toBe(false);
      await page.click(`header button:has-text("${name}")`);
      await page.waitForSelector(selector);
    }
    await page.close();
  });

  test('draws a duel in time, up to the present step', async () => {
    const { page } = await open('lessons-paxos-duel.html');
    await press(page, 'ArrowRight', 2);
    expect(await page.textContent('.ring')).toMatch(/n2 acceptor.*n3 proposer/);
    expect(await page.textContent('.sequence')).toMatch(/1\.n1.*1\.n3.*x=1/);
    expect(await page.textContent('.sequence')).not.toMatch(/2\.n1|x=2/);
    await page.close();
  });

  test('names the value of a lost message, and keeps a hole in view', async () => {
    const { page } = await open('lessons-paxos-holes.html');
    await settled(page);
    expect(await page.textContent('.message')).toContain('Accept x=1');
    await page.goto(`${page.url().replace(/#.*/, '')}#beat=6`);
    await page.waitForSelector('.slot.decided[title="z=3"]');
    expect(await page.textContent('.logs thead')).toBe('slot123');
    await page.close();
  });

  test('keeps the caption and "next" in view on a phone', async () => {
    for (const size of [PHONE, { width: PHONE.height, height: PHONE.width }]) {
      const { page } = await open('lessons-figure-8.html');
      await page.setViewportSize(size);
      do {
        await settled(page);
        for (const selector of ['.say', '#lesson-next']) {
          const box = await page.locator(selector).boundingBox();
          const { x = -1, y = -1, width = 0, height = 0 } = box ?? {};
          const margins = [x, y, size.width - x - width, size.height - y - height];
          expect(Math.min(...margins), selector).toBeGreaterThanOrEqual(0);
        }
        await page.click('#lesson-next');
      } while ((await page.locator('.try').count()) === 0);
      expect(await page.evaluate('document.documentElement.scrollHeight')).toBe(size.height);
      await page.close();
    }
  });

  test('is readable on a projector at every beat', async () => {
    for (const path of isSoak ? paths : paths.slice(0, 1)) {
      for (const size of projectors) {
        const { page } = await open(path);
        await page.setViewportSize(size);
        const picture = await page.locator('.ring').boundingBox();
        do {
          await settled(page);
          expect(await page.locator('.ring').boundingBox(), path).toEqual(picture);
          expect(await wordsBeside(page), path).toBeLessThanOrEqual(80);
          expect(await layoutProblems(page), path).toEqual([]);
          await page.keyboard.press('ArrowRight');
        } while ((await page.locator('.try').count()) === 0);
        expect(await layoutProblems(page), path).toEqual([]);
        await page.close();
      }
    }
  });
});
