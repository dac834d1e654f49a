/** A lesson in Chromium: it asks with the picture in view, and never reveals later events. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { lessonsIn, play } from '../../../sim/report/viewer/lessons.ts';
import { courseOf } from '../../../sim/report/viewer/site.ts';
import { chromiumPath, launch, missing, openPage } from '../../viewer/browser.ts';
import { layoutProblems, projectors, settled, wordsBeside } from '../../viewer/layout.ts';
import { hidden, hiddenInLesson, PHONE } from '../../viewer/phone.ts';
import { isSoak } from '../../helpers/amount.ts';

const USUAL = /why-replicate|intro-commit|figure-8$|beyond|duel|holes|equivocating|commit-phase/;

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

  function open(name: string, options: BrowserContextOptions = {}) {
    const url = pathToFileURL(join(folder, name)).href;
    return openPage(browser, url, { viewport: projectors[0], reducedMotion: 'reduce', ...options });
  }
  const said = (page: Page) => page.textContent('#lesson-text');
  const row = (page: Page, node: string) => page.textContent(`.logs tr:has(b:text("${node}"))`);
  async function press(page: Page, key: string, times = 1) {
    for (let i = 0; i < times; i++) await page.keyboard.press(key);
    await settled(page);
  }

  const rule = (page: Page) => page.textContent('.rule-line');

  test('says that it is broken, answers at once, and restores the rule', async () => {
    const { page, complaints } = await open('lessons-figure-8.html');
    await press(page, 'ArrowRight', 9);
    expect(await rule(page)).toBe('Broken on purpose. One rule is missing in this run.');
    expect(await row(page, 'n3')).toContain('x=1');
    await page.click('text=When index 2 is on three');
    await press(page, 'ArrowRight');
    expect(await said(page)).toMatch(
      /commit x=1\?✗ Your guess: When index 2.*answer: When index 3/,
    );
    const answer = await said(page);
    await page.waitForFunction('history.state?.isAnswered');
    await page.reload();
    expect(await said(page), 'a reload keeps the guess').toBe(answer);
    await press(page, 'ArrowLeft');
    await page.click('text=When index 3');
    await press(page, 'ArrowRight');
    expect(await said(page)).toMatch(/You are right.*The rule: A leader.*breaks this rule/);
    expect(await row(page, 'n1')).toMatch(/2x=1(?! ✓)/);
    await press(page, 'ArrowRight');
    expect(await rule(page)).toMatch(/^Broken on purpose. Missing rule: A leader commits/);
    expect(await row(page, 'n1')).toContain('2x=1 ✓');
    expect(await row(page, 'n5')).toMatch(/on its disk:23/);
    await press(page, 'c');
    expect(await page.textContent('[data-node=n1]')).toContain('down');
    await press(page, 'q');
    expect(await said(page)).toContain('n1 counts three copies');
    expect(await page.locator('.harm').count()).toBe(0);
    await press(page, 'ArrowRight', 5);
    expect(await row(page, 'n3')).not.toContain('x=1');
    expect(await page.textContent('.lamps')).toBe('✗ state machine safety');
    await press(page, 'ArrowRight');
    await page.waitForURL(/beat=17/);
    await page.reload();
    await settled(page);
    expect(await rule(page)).toMatch(/^Rule restored. A leader commits/);
    expect(await row(page, 'n1')).toMatch(/2x=1(?! ✓)/);
    // No server commits anything in this run, so the invariant has nothing to check.
    expect(await page.textContent('.lamps')).toBe('○ state machine safety');
    await press(page, 'ArrowRight', 4);
    // An exercise changes the scenario as it is written, with its bug.
    await page.click('.try');
    await page.waitForSelector('text=so n3 refuses its vote');
    expect(await rule(page)).toMatch(/^Broken on purpose/);
    await page.keyboard.press('r');
    await page.click('#tab-scenario');
    expect(await page.inputValue('#scenario-text')).toMatch(/^(?!.*lesson:).*commit-old-term/s);
    await page.click('text=all lessons');
    expect(await page.locator('[data-lesson] b:visible').count()).toBe(1);
    expect(await page.innerText('.begin')).toMatch(/^Go on with lesson [2-9]/);
    expect(await page.getAttribute('.begin', 'href')).toContain('commit-beyond-proof');
    expect(complaints).toEqual([]);
    await page.close();
  });

  test('leads on by the arrow keys, and to what ends its chapter', async () => {
    const { page, complaints } = await open('lessons-figure-8.html');
    await page.goto(`${page.url().replace(/#.*/, '')}#beat=21`);
    await page.waitForSelector('a.next');
    await page.keyboard.press('PageDown');
    await page.waitForSelector('h1:text("How far may a follower commit?")');
    await page.keyboard.press('ArrowLeft');
    await page.waitForSelector('h1:text("Figure 8")');
    await page.click('text=all lessons');
    await page.click('.action:has-text("former leader")');
    await page.waitForSelector('#actions-used');
    await page.goto(`${pathToFileURL(join(folder, 'lessons-intro-commit.html')).href}#beat=17`);
    await page.click('[aria-label*="Break a rule"]');
    await page.waitForSelector('.rule-line:has-text("Broken on purpose. The bug:")');
    await page.click('#start-live');
    await page.waitForSelector('[aria-label="break it"]');
    await page.click('[rel=next]');
    await page.waitForSelector('h1:text("Figure 8")');
    expect(complaints).toEqual([]);
    await page.close();
  });

  test('plays the events of its first caption, and finishes them at "next"', async () => {
    const page = await browser.newPage({ viewport: projectors[0] });
    // With this clock, no animation moves by itself.
    await page.addInitScript('performance.now = () => 0');
    await page.goto(pathToFileURL(join(folder, 'lessons-figure-8.html')).href);
    expect(await said(page)).toContain('n1 wins term 2');
    expect(await page.textContent('[data-node=n1]')).toContain('follower');
    await page.evaluate('void (performance.now = () => 60_000)');
    await settled(page);
    expect(await page.textContent('[data-node=n1]')).toContain('leader');
    await press(page, 'PageDown', 9);
    expect(await row(page, 'n3')).toContain('x=1');
    await page.close();
  });

  test('shows a lamp only from the beat that explains it', async () => {
    const { page } = await open('lessons-intro-why-replicate.html');
    await press(page, 'ArrowRight', 2);
    expect(await page.textContent('.lamps')).toBe('');
    await press(page, 'ArrowRight');
    expect(await page.textContent('.lamps')).toBe('✓ read your writes');
    await page.close();
  });

  test('colours values, fills quorums, and explains a symbol once', async () => {
    const { page } = await open('lessons-equivocating-primary.html');
    await settled(page);
    expect(await page.innerText('.new-symbols')).toContain('⚑ Byzantine');
    await press(page, 'PageDown', 4);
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
    await page.goto(`${page.url().replace(/#.*/, '')}#beat=7`);
    await page.waitForSelector('.slot.decided[title="z=3"]');
    expect(await page.textContent('.logs thead')).toBe('slot123');
    await page.close();
  });

  test('shows its nodes, logs and caption on a phone, at every beat', async () => {
    for (const path of isSoak
      ? paths
      : ['lessons-figure-8.html', 'lessons-pbft-commit-phase.html']) {
      const { page } = await open(path, { viewport: PHONE });
      expect(await hiddenInLesson(page), path).toEqual([]);
      await page.close();
    }
  });

  test('scrolls to the rows in its focus, where the picture does not fit', async () => {
    const viewport = { width: PHONE.height, height: 300 };
    const { page } = await open('lessons-figure-8.html', { viewport });
    await press(page, 'ArrowRight', 4);
    expect(await hidden(page, '.logs tbody tr')).not.toEqual([]);
    expect(await hidden(page, '[data-row=n5], .say, #lesson-next')).toEqual([]);
    expect(await page.evaluate('document.documentElement.scrollHeight')).toBe(viewport.height);
    await page.close();
  });

  test('is readable on a projector at every beat', async () => {
    for (const path of isSoak ? paths : ['lessons-figure-8.html']) {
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
        } while ((await page.locator('a.next').count()) === 0);
        expect(await layoutProblems(page), path).toEqual([]);
        await page.close();
      }
    }
  });
});
