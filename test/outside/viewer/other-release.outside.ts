/** The live page opens a link of another release, in a real Chromium. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { formatLink } from '../../../sim/report/viewer/live/link.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { chromiumPath, launch, missing } from '../../viewer/browser.ts';

const path = join(temporaryFolder(), 'live.html');

if (chromiumPath === null) console.log(missing);
test.skipIf(chromiumPath === null)(
  'it says so, and stops before an impossible action',
  async () => {
    expect((await cli(['view', '--live', '--html', path])).code).toBe(0);
    const browser = await launch();
    onTestFinished(() => browser.close());
    const page = await browser.newPage({ reducedMotion: 'reduce' });
    const link = formatLink({
      setup: { protocol: 'raft', nodes: 3, mutant: null, hasClient: false, seed: '1' },
      past: [
        { atUs: 1000, action: { type: 'crash', node: 'n2' } },
        { atUs: 2000, action: { type: 'drop', event: 'n3<-n1 Retired' } },
      ],
      nowUs: 900_000,
      release: '0.1.0',
    });
    await page.goto(`${pathToFileURL(path).href}${link}`);
    const notice = await page.textContent('.link-notice:has-text("made this link")');
    expect(notice).toContain('Schism 0.1.0 made this link');
    expect(notice).toContain('Action 2 (drop) is not possible');
    expect(await page.textContent('[data-node=n2]')).toMatch(/down|crashed/);
  },
);
