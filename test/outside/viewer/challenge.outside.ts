/** Links and challenges in a real Chromium. The clock stays frozen: the tests move the timeline. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { formatLink } from '../../../sim/report/viewer/live/link.ts';
import { cli } from '../../cli/harness.ts';
import { chromiumPath, launch, missing } from '../../viewer/browser.ts';
import { goTo, layoutProblems, projectors, settled } from '../../viewer/layout.ts';

const folder = mkdtempSync(join(tmpdir(), 'schism-challenge-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** The nodes and buttons to click. A number is a time on the timeline, in milliseconds. */
const SOLUTIONS = {
  'vote-forgotten': 'n1, cut a link, n3, n1, time out, 20, n2, crash, restart, n3, time out, 100',
  'short-log-wins': 'n3, crash, 500, restart, time out, time out, 600',
  'paxos-adopt':
    'n3, crash, n1, time out, 50, send, 250, crash, n3, restart, time out, 300, send, 400',
  'paxos-promise-forgotten':
    'n1, cut a link, n3, n1, time out, 40, n3, time out, 62, n2, crash, restart, ' +
    'n1, send, 82, n3, send, 200',
  'equivocating-primary': 'n1, Byzantine, send, send, 500',
  'pbft-view-change':
    'n2, split off, n1, send, 65, heal, crash, n2, send, time out, n3, send, time out, 500',
};

const LEASE = `
name: a lease
protocol: ./lock.ts
options: { lease: true }
cluster_config: { nodes: 3 }
duration: 100ms
lesson:
  title: Le bail
  level: intro
  challenge: { say: <b>Deux</b>, goal: lock/mutual-exclusion, max_actions: 2 }
`;

const fileOf = (lesson: string): string => `scenarios/lessons/${lesson}.yaml`;

async function pageOf(...flags: string[]): Promise<string> {
  const path = join(folder, 'page.html');
  expect((await cli(['view', ...flags, '--html', path])).code).toBe(0);
  return pathToFileURL(path).href;
}

if (chromiumPath === null) console.log(missing);
describe.skipIf(chromiumPath === null)('links and challenges', () => {
  let browser: Browser;
  let page: Page;
  const errors: string[] = [];
  beforeAll(async () => {
    browser = await launch();
    const permissions = ['clipboard-read', 'clipboard-write'];
    page = await browser.newPage({ viewport: projectors[0], reducedMotion: 'reduce', permissions });
    page.on('pageerror', ({ message }) => errors.push(message));
  });
  afterAll(() => browser.close());
  afterEach(() => expect(errors).toEqual([]));

  async function open(address: string): Promise<void> {
    await page.goto('about:blank');
    await page.goto(address);
    await settled(page);
  }

  async function click(steps: string): Promise<void> {
    for (const step of steps.split(', ')) {
      if (/^\d+$/.test(step)) await goTo(page, Number(step));
      else if (/^n\d$/.test(step)) await page.click(`[data-node=${step}]`);
      else await page.click(`button:visible:has-text("${step}")`);
      await settled(page);
    }
  }

  async function copiedLink(): Promise<string> {
    await page.click('#more');
    await click('copy link');
    await page.waitForSelector('.link-notice:has-text("copied")');
    return page.evaluate('navigator.clipboard.readText()');
  }

  async function expectRefusal(address: string, reason: string): Promise<void> {
    await page.goto(address);
    await page.click(`.link-notice:has-text("${reason}") button`);
  }

  const picture = () => page.locator('[data-node], .logs, .time').allTextContents();
  const narration = () => page.textContent('#lesson-text');

  test.each(Object.entries(SOLUTIONS))('%s is solved by clicking', async (lesson, steps) => {
    await open(`${await pageOf('--lessons', fileOf(lesson))}#challenge`);
    expect(await narration()).not.toContain('Solved');
    expect.soft(await layoutProblems(page)).toEqual([]);
    await click(steps);
    expect(await narration()).toContain('Solved');
    expect.soft(await layoutProblems(page)).toEqual([]);
    const download = page.waitForEvent('download');
    await click('save solution');
    const solution = join(folder, 'solution.txt');
    await (await download).saveAs(solution);
    const check = (file: string) => cli(['view', '--lessons', file, '--solution', solution]);
    expect(await check(fileOf(lesson))).toMatchObject({ code: 0 });

    const unbroken = join(folder, 'unbroken.yaml');
    writeFileSync(unbroken, readFileSync(fileOf(lesson), 'utf8').replace(/ mutant: .*/, ''));
    expect(await check(unbroken), 'the rule prevents it').toMatchObject({ code: 1 });
  });

  test('a challenge follows its lesson, keeps its limit, and has a link', async () => {
    await open(await pageOf('--lessons', fileOf('short-log-wins')));
    while (await page.isVisible('#lesson-next')) {
      await page.click('#lesson-next');
    }
    await page.click('#start-challenge');
    await page.waitForSelector('#actions-used');
    await click('n1, crash, restart, crash, restart, crash, restart');
    expect(await page.textContent('.caption')).toContain('Too many actions');
    expect(await narration()).toContain('5 of 5');
    await click('undo');
    expect(await narration()).toContain('4 of 5');
    await click(`start again, ${SOLUTIONS['short-log-wins']}`);
    await open(await copiedLink());
    expect(await narration()).toMatch(/Solved.*4 of 5/);
    await click('the lesson');
    expect(await page.isVisible('#lesson-next')).toBe(true);
  });

  test("a challenge runs the teacher's own protocol, with its options", async () => {
    writeFileSync(join(folder, 'lock.ts'), readFileSync('test/examples/lock.ts'));
    const file = join(folder, 'lease.yaml');
    writeFileSync(file, LEASE);
    await open(`${await pageOf('--lessons', file)}#challenge`);
    await click('n2, time out, 40, pause, 1500');
    expect(await narration()).toContain('Solved: <b>Deux</b>');
    expect(await page.textContent('#legend')).not.toContain('committed');
    const { out } = await cli(['view', '--lessons', file, '--solution', await copiedLink()]);
    expect(out).toContain('solved with 2 of 2 actions');
  });

  test('a link opens the step of a lesson', async () => {
    const address = await pageOf('--lessons', fileOf('figure-8'));
    await open(address);
    const first = await narration();
    await open(`${address}#step=31`);
    expect(await narration()).not.toBe(first);
    await page.waitForURL(/#beat=\d+&step=31$/);
    await page.click('#lesson-back');
    await settled(page);
    const shown = [await narration(), await picture()];
    await open(await copiedLink());
    await expectRefusal(`${address}#step=9999`, 'no such step');
    await expectRefusal(`${address}#beat=x`, 'names no step');
    await expectRefusal(`${address}#challenge`, 'no challenge');
    expect([await narration(), await picture()]).toEqual(shown);
  });

  test('a link opens a live session, and a bad one leaves it as it is', async () => {
    const address = await pageOf('--live');
    const setup = { protocol: 'raft', nodes: 4, mutant: 'quorum-half', hasClient: true, seed: '1' };
    const linkTo = (change: object) =>
      `${address}${formatLink({ setup: { ...setup, ...change }, past: [], nowUs: 900_000 })}`;
    await open(linkTo({}));
    const ofFirstSeed = await picture();
    await open(linkTo({ seed: '7' }));
    expect(await picture()).not.toEqual(ofFirstSeed);
    await click('n1, crash, restart, time out, a message, hold, a message, deliver now, 1000');
    await click('n2, Byzantine, n3, pause, 1100');
    const shown = await picture();
    const link = await copiedLink();
    await open(`${link}">Ada`);
    expect(await picture()).toEqual(shown);
    expect(await page.inputValue('[aria-label="break it"]')).toBe('quorum-half');
    await expectRefusal(link.slice(0, -30), 'damaged');
    await expectRefusal(linkTo({ mutant: '<i>x</i>' }), '<i>x</i>');
    expect(await picture()).toEqual(shown);
  });
});
