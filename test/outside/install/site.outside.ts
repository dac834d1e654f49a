/** The documentation site is built, served on loopback below a path, and read in Chromium. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Page } from 'playwright-core';
import { preview } from 'vite';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { chromiumPath, launch, missing, openPage } from '../../viewer/browser.ts';
import { checkout, Project } from './project.ts';

const site = new Project();
const base = '/schism/';
beforeAll(async () => {
  await checkout.run(`npm run site -- "${site.folder}" --base ${base}`);
});

test.each([
  ['flags', '--no-ci'],
  ['fields', 'partition_probability'],
  ['fields', 'options of raft'],
  ['names', 'commit-old-term'],
])('the reference of %s has %s', (page, word) => {
  expect(site.read(`docs/generated/${page}.html`).includes(word)).toBe(true);
});

/** An expression for the page: the text of each code block that is wider than its box. */
const CLIPPED_CODE = `[...document.querySelectorAll('main pre')]
  .filter((block) => block.scrollWidth > block.clientWidth)
  .map((block) => block.textContent)`;

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const FAINT_TEXT = `axe.run({ runOnly: ['color-contrast'], resultTypes: ['violations'] })
  .then(({ violations }) => violations.flatMap(({ nodes }) => nodes.map(({ html }) => html)))`;

/** Checks both colour schemes. */
async function expectContrast(page: Page): Promise<void> {
  await page.evaluate(AXE);
  // During a transition, axe would measure a colour between those of the two schemes.
  await page.addStyleTag({ content: '* { transition: none !important }' });
  expect(await page.evaluate(FAINT_TEXT)).toEqual([]);
  await page.click('.VPNavBarAppearance button');
  expect(await page.evaluate(FAINT_TEXT)).toEqual([]);
}

/** Its cluster runs and follows the switch for dark mode, and its three links lead on. */
async function expectHomePage(page: Page): Promise<void> {
  const cluster = page.frameLocator('main iframe');
  await cluster.locator('.node[aria-label*=leader]').waitFor();
  expect(await cluster.getByLabel('break it').isVisible()).toBe(false);
  await page.click('.VPNavBarAppearance button');
  await cluster.locator('html[data-theme=dark]').waitFor();
  for (const [link, selector] of Object.entries({
    'first property': 'h1:has-text("fast-check")',
    'live cluster': '[aria-label="break it"]',
    'failure report': '#app:has-text("leader of term 4")',
  })) {
    await page.click(`main a:has-text("${link}")`);
    await page.waitForSelector(selector);
    await page.goBack();
  }
}

if (chromiumPath === null) console.log(missing);

test.skipIf(chromiumPath === null)('the site is readable, and asks no other host', async () => {
  const server = await preview({
    configFile: false,
    appType: 'mpa',
    base,
    build: { outDir: site.folder },
    preview: { host: '127.0.0.1', port: 0 },
  });
  const browser = await launch();
  onTestFinished(async () => {
    await browser.close();
    await server.close();
  });
  const [home = ''] = server.resolvedUrls?.local ?? [];
  const { page, complaints } = await openPage(browser, home);
  page.setDefaultTimeout(120_000);
  // Until then the page is static, and its buttons do nothing.
  await page.waitForFunction("'__vue_app__' in document.querySelector('#app')");
  await page.setViewportSize({ width: 1366, height: 768 });
  await expectHomePage(page);
  await page.click('header a:has-text("Overview")');
  await page.waitForSelector('main h2');
  expect(await page.evaluate(CLIPPED_CODE)).toEqual([]);
  await expectContrast(page);
  await page.click('.VPSidebar a[href*="/failures"]');
  await page.waitForSelector('main h2:has-text("A violation")');
  expect(await page.evaluate(CLIPPED_CODE)).toEqual([]);
  await page.click('.VPSidebar a[href*="saved-failures"]');
  await page.waitForSelector('.diagram svg:has-text("RequestVote")');
  expect(await page.evaluate(CLIPPED_CODE)).toEqual([]);
  await page.click('#local-search button');
  await page.fill('#localsearch-input', 'replay a failing seed');
  expect(await page.locator('a.result').first().getAttribute('href')).toContain('docs/failures');
  await page.fill('#localsearch-input', 'pnpm Yarn settings');
  await page.click('a.result[href*="install"]');
  await page.waitForSelector('h1:has-text("Install")');
  await page.click('header a:has-text("Bugs found")');
  await page.waitForSelector('main:has-text("liferaft")');
  await page.click('header a:has-text("Lessons")');
  await page.click('a.begin');
  await page.waitForSelector('.stage .lesson');
  await page.click('text=all lessons');
  await page.click('header a:has-text("Schism")');
  await page.waitForSelector('main iframe');
  expect(complaints.filter((one) => !one.startsWith(`request: ${home}`))).toEqual([]);
});
