/** "Show me" for every rule of the live cluster, in a real Chromium. It takes minutes. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { breakableIn } from '../../../sim/report/viewer/live/setup.ts';
import { liveProtocols } from '../../../sim/report/viewer/model/scene.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { needs } from '../../helpers/needs.ts';
import { chromiumPath, launch, openPage } from '../../viewer/browser.ts';
import { settled } from '../../viewer/layout.ts';
import { expectShown } from '../../viewer/show-me.ts';

const live = join(temporaryFolder(), 'live.html');

test.for(liveProtocols)(
  'each rule of %s ends with a red lamp',
  { timeout: 600_000 },
  async (name) => {
    needs('Chromium', chromiumPath !== null);
    await cli(['view', '--live', '--html', live]);
    const browser = await launch();
    onTestFinished(() => browser.close());
    const options = { reducedMotion: 'reduce' } as const;
    const { page, complaints } = await openPage(browser, pathToFileURL(live).href, options);
    await page.selectOption('[aria-label=protocol]', name);
    await settled(page);
    const rules = breakableIn(name).map(({ id }) => id);
    expect(await page.locator('.rule option').count()).toBe(rules.length + 1);
    await expectShown(page, rules);
    expect(complaints).toEqual([]);
  },
);
