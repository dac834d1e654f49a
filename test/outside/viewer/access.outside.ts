/** Accessibility: axe-core finds nothing serious, at any window size, in light or dark mode. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { embedded, pageOf } from '../../../sim/report/viewer/html.ts';
import { lessonsIn, play } from '../../../sim/report/viewer/lessons.ts';
import { courseOf } from '../../../sim/report/viewer/site.ts';
import { chromiumPath, launch, missing } from '../../viewer/browser.ts';
import { recorded, scenarioText } from '../../viewer/examples.ts';
import { goTo, projectors } from '../../viewer/layout.ts';
import { isSoak } from '../../helpers/amount.ts';

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const folder = mkdtempSync(join(tmpdir(), 'schism-access-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

interface AxeResult {
  readonly violations: readonly {
    readonly id: string;
    readonly impact: string;
    readonly nodes: readonly { readonly html: string; readonly failureSummary: string }[];
  }[];
}

/** Serious and critical findings, each with the first element that it is about. */
async function findings(page: Page): Promise<string[]> {
  if (await page.evaluate('window.axe === undefined')) await page.evaluate(axe);
  // Without `resultTypes`, axe also describes every element that passes.
  const run = "axe.run({ resultTypes: ['violations'] }).then(({ violations }) => ({ violations }))";
  const result = await page.evaluate<AxeResult>(run);
  return result.violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .map(({ id, nodes }) => `${id}: ${nodes[0]?.html} ${nodes[0]?.failureSummary}`);
}

const sizes = [
  [1440, 900],
  [1024, 768],
  [360, 740],
] as const;

if (chromiumPath === null) console.log(missing);
describe.skipIf(chromiumPath === null)('accessibility', () => {
  let browser: Browser;
  let trace = '';
  let lesson = '';
  let index = '';
  beforeAll(async () => {
    browser = await launch();
    const bytes = await recorded(scenarioText('raft/figure-8'), '1');
    trace = written('trace', pageOf({ traces: [embedded('figure-8.msgpack', bytes)] }));
    const all = await lessonsIn(join(import.meta.dirname, '../../../scenarios'));
    const first = all.find(({ id }) => id === 'lessons/vote-forgotten');
    const pages = courseOf(first === undefined ? [] : [await play(first)]);
    for (const { path, text } of pages) writeFileSync(join(folder, path), text());
    [index = '', lesson = ''] = pages.map(({ path }) => pathToFileURL(join(folder, path)).href);
  });
  afterAll(() => browser.close());

  function written(name: string, text: string): string {
    const path = join(folder, `${name}.html`);
    writeFileSync(path, text);
    return pathToFileURL(path).href;
  }

  const schemes = ['light', 'dark'] as const;
  const looks = sizes.flatMap((size, i) =>
    schemes.filter((_, j) => isSoak || j === i % 2).map((scheme) => [size, scheme]),
  );

  test.each(looks)(
    'at %j in %s nothing serious is found, and nothing is wider than the window',
    async (size, colorScheme) => {
      const [width, height] = size as (typeof sizes)[0];
      const context = await browser.newContext({
        viewport: { width, height },
        colorScheme: colorScheme as 'light',
        reducedMotion: 'reduce',
      });
      const page = await context.newPage();
      for (const url of [trace, lesson, index]) {
        await page.goto(url);
        await page.waitForSelector('h1');
        expect(await findings(page), url).toEqual([]);
        const excess = 'document.documentElement.scrollWidth - innerWidth';
        expect(await page.evaluate(excess), url).toBeLessThanOrEqual(0);
      }
      await context.close();
    },
  );

  test('a lesson is accessible during its beats and at its end', async () => {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    await page.goto(lesson);
    await page.waitForSelector('#lesson-next');
    const found: string[] = [];
    while ((await page.locator('#lesson-next').count()) > 0) {
      await page.click('#lesson-next');
      found.push(...(await findings(page)));
    }
    await page.click('.try');
    await page.waitForSelector('[data-key=q]');
    found.push(...(await findings(page)));
    expect(found).toEqual([]);
    await page.close();
  });

  test('a crowded live cluster is accessible, with its faults open', async () => {
    const page = await browser.newPage({ viewport: projectors[0], reducedMotion: 'reduce' });
    await page.goto(written('live', pageOf({ traces: [], live: 'pbft' })));
    await page.selectOption('[aria-label=nodes]', '7');
    await page.click('[data-node=n7]');
    await goTo(page, 500);
    expect(await findings(page)).toEqual([]);
    await page.close();
  });

  test('every tab of the inspector is as accessible as the first', async () => {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    await page.goto(trace);
    const found: string[] = [];
    for (const tab of ['state', 'why', 'pending', 'clients', 'fork', 'scenario']) {
      await page.click(`#tab-${tab}`);
      found.push(...(await findings(page)).map((text) => `${tab}: ${text}`));
    }
    await page.keyboard.press('Escape');
    await page.focus('[role=grid]');
    await page.keyboard.press('?');
    found.push(...(await findings(page)).map((text) => `help: ${text}`));
    expect(found).toEqual([]);
    await page.close();
  });
});
