/** The page of `run --report` in Chromium. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { temporaryFolder } from '../../cli/harness.ts';
import { exact, study } from '../../study/harness.ts';
import { chromiumPath, launch, missing, openPage } from '../../viewer/browser.ts';

if (chromiumPath === null) console.warn(missing);

const path = join(temporaryFolder(), 'study.html');
const TICKS = '[aria-label="x-axis tick label"] text';
const MARKUP = '</script><b>$&</b>';

test.skipIf(chromiumPath === null)(
  'it plots offline, keeps text as text, and saves SVG',
  async () => {
    const faults = [{ at: '1s', crash: '{leader}' }];
    const flags = `--set description=a,${MARKUP} --set cluster_config.nodes=3,5,7 --runs 2`;
    await study({ ...exact, name: MARKUP, faults, duration: '2s' }, `${flags} --report ${path}`);
    const browser = await launch();
    onTestFinished(() => browser.close());
    const { page, complaints } = await openPage(browser, pathToFileURL(path).href);

    expect(await page.textContent('h1')).toBe(MARKUP);
    expect(await page.locator('b').count()).toBe(0);
    const messages = page.getByLabel('per operation against nodes');
    expect(await messages.locator('[aria-label=dot] title').allTextContents()).toEqual(
      Array.from({ length: 6 }, () => expect.stringMatching(/^\d/)),
    );
    expect(await messages.locator(TICKS).allTextContents()).toEqual(['3', '5', '7']);
    // The median is 20 ms at every point.
    expect(await page.getByLabel('Median latency').count()).toBe(0);
    for (const kind of ['latency', 'failover']) {
      const curves = page.getByLabel(`Distribution of ${kind}`).locator('[aria-label=line] path');
      expect(await curves.count()).toBe(6);
      const dashed = page
        .getByLabel(`Distribution of ${kind}`)
        .locator('[aria-label=line][stroke-dasharray]');
      expect(await dashed.count()).toBe(5);
    }

    const download = page.waitForEvent('download');
    await page.getByText('Save as SVG').first().click();
    const svg = readFileSync(await (await download).path(), 'utf8');
    expect(svg).toMatch(
      /^<svg xmlns=.*description = &lt;\/script.*12 runs from seed 1 · Schism \d/s,
    );

    await page.getByLabel('Logarithmic').check();
    await page.getByLabel('Horizontal axis').selectOption('description');
    await page.getByLabel('per operation against description').waitFor();

    await study(exact, `--set duration=2s,500ms,1s --runs 1 --report ${path}`);
    await page.reload();
    const ticks = page.getByLabel('per operation against duration').locator(TICKS);
    expect(await ticks.allTextContents()).toEqual(['500ms', '1s', '2s']);
    expect(complaints).toEqual([]);
  },
);
