/** The first lesson and the page of a failure, in Debian's Firefox. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { needs } from '../../helpers/needs.ts';
import { FIREFOX, launchFirefox, openPage, searched } from '../../viewer/browser.ts';
import { layoutProblems, projectors, settled } from '../../viewer/layout.ts';

const html = join(temporaryFolder(), 'page.html');

async function view(...words: string[]) {
  needs('Firefox', existsSync(FIREFOX));
  expect((await cli(['view', ...words, '--html', html])).code).toBe(0);
  const browser = await launchFirefox();
  onTestFinished(() => browser.close());
  return openPage(browser, pathToFileURL(html).href, { viewport: projectors[0] });
}

test('the first lesson is walked, answered and changed', async () => {
  const { page, complaints } = await view(
    '--lessons',
    'scenarios/lessons/intro-why-replicate.yaml',
  );
  const said = new Set<string>();
  while (await page.isVisible('#lesson-next')) {
    await settled(page);
    expect.soft(await layoutProblems(page)).toEqual([]);
    if (await page.isVisible('.question')) await page.click('.question label >> nth=0');
    said.add(await page.innerText('#lesson-text'));
    await page.keyboard.press('ArrowRight');
  }
  expect([...said].join()).toMatch(/You are right|Your guess/);
  await page.click('.try >> nth=0');
  await page.waitForSelector('.attempts b');
  expect(complaints).toEqual([]);
});

test("a failure's page opens at its wrong step, and is filtered and forked", async () => {
  const { page, complaints } = await view('traces/raft/vote-not-persisted.msgpack');
  expect(await page.innerText('.verdict')).toBe('✗ raft/election-safety');
  expect(await page.innerText('.story [aria-current=true]')).toContain('▶');
  await page.keyboard.press('/');
  await page.keyboard.type('granted=true');
  expect(await searched(page)).toMatch(/^2 of/);
  await page.keyboard.press('Escape');
  await page.keyboard.press('v');
  await page.keyboard.press('i');
  await page.click('text=What if it had been lost?');
  await page.click('#run-fork');
  expect(await page.innerText('#forked')).toMatch(/After step \d+: drop/);
  expect(complaints).toEqual([]);
});
