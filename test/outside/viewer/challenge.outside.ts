/** Links and challenges in a real Chromium. The clock stays frozen: the tests move the timeline. */
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { formatLink } from '../../../sim/report/viewer/live/link.ts';
import { cli } from '../../cli/harness.ts';
import { isSoak } from '../../helpers/amount.ts';
import { chromiumPath, launch, missing } from '../../viewer/browser.ts';
import { goTo, layoutProblems, projectors, settled } from '../../viewer/layout.ts';
import { hidden, PHONE } from '../../viewer/phone.ts';
import { expectRedLampAfter } from '../../viewer/show-me.ts';
import { SOLUTIONS } from '../../viewer/solutions.ts';

const folder = mkdtempSync(join(tmpdir(), 'schism-challenge-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** One of each protocol, and those that need another control. A slow test solves the others. */
const USUAL = /vote-forgotten|paxos-adopt|equivocating|pbft-view-change|single-change|money/;
const clicked = Object.entries(SOLUTIONS).filter(([id]) => isSoak || USUAL.test(id));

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

const fileOf = (id: string): string => `scenarios/${id}.yaml`;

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
      else if (step.startsWith('=')) await page.selectOption('.request select', step.slice(1));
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

  test.each(clicked)('%s is solved by clicking', async (lesson, steps) => {
    await open(`${await pageOf('--lessons', fileOf(lesson))}#challenge`);
    expect(await narration()).not.toContain('Solved');
    expect.soft(await layoutProblems(page)).toEqual([]);
    await click(steps);
    expect(await narration()).toContain('Solved');
    expect.soft(await layoutProblems(page)).toEqual([]);
    await expectRedLampAfter(page, 'g', 'why');
    const download = page.waitForEvent('download');
    await click('save solution');
    const solution = join(folder, 'solution.txt');
    await (await download).saveAs(solution);
    const check = (file: string) => cli(['view', '--lessons', file, '--solution', solution]);
    expect(await check(fileOf(lesson))).toMatchObject({ code: 0 });
  });

  test('a challenge follows its lesson, keeps its limit, and has a link', async () => {
    await open(await pageOf('--lessons', fileOf('lessons/short-log-wins')));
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
    await click(`start again, ${SOLUTIONS['lessons/short-log-wins']}`);
    await open(await copiedLink());
    expect(await narration()).toMatch(/Solved.*4 of 5/);
    expect(await page.locator('.indexes').count(), 'its lesson hides them').toBe(0);
    await click('the lesson');
    expect(await page.isVisible('#lesson-next')).toBe(true);
  });

  test('a challenge is solved by its hint alone, explained, and recorded', async () => {
    const course = mkdtempSync(join(folder, 'course-'));
    copyFileSync(fileOf('lessons/vote-from-the-past'), join(course, 'vote.yaml'));
    expect(await cli(['view', '--lessons', course, '--html', course])).toMatchObject({ code: 0 });
    await page.goto(pathToFileURL(join(course, 'index.html')).href);
    await open(`${await page.evaluate<string>('document.querySelector(".begin").href')}#beat=8`);
    await page.click('#start-challenge');
    await page.waitForSelector('#actions-used');
    await click('a hint');
    expect.soft(await layoutProblems(page)).toEqual([]);
    const hint = await page.innerText('#actions-used + span');
    const theVote = async () => {
      do await page.keyboard.press('m');
      while (!(await page.innerText('.caption')).startsWith('n2 → n1 RequestVoteReply'));
    };
    const meanings: [RegExp, (...words: string[]) => Promise<unknown>][] = [
      [/^cut (n\d) from (n\d)$/, (a, b) => click(`${a}, cut a link, ${b}`)],
      [/^time out (n\d)$/, (node) => click(`${node}, time out`)],
      [/^time out (n\d) twice$/, (node) => click(`${node}, time out, time out`)],
      [/^step once$/, () => click('step')],
      [
        /^step until it leads$/,
        async () => {
          while (!(await page.isVisible('.node[aria-label*=leader]'))) await click('step');
        },
      ],
      [/^(hold|deliver) the vote$/, (verb) => theVote().then(() => click(verb))],
    ];
    for (const clause of hint.toLowerCase().match(/[^,. ][^,.]*/g) ?? []) {
      expect(await narration()).not.toContain('Solved');
      const order = clause.replace(/^and /, '');
      const [pattern, follow] = meanings.find(([one]) => one.test(order)) ?? [];
      expect(follow, order).toBeDefined();
      await follow?.(...(pattern?.exec(order)?.slice(1) ?? []));
    }
    expect(await narration()).toContain('Solved');

    await click('why, the wrong step');
    expect(await narration()).toMatch(/n1 is now leader.*missing rule matters/);
    await click('back to the live cluster');
    await page.waitForURL(/#live/);
    await page.reload();
    await settled(page);
    await click('the lesson');
    expect(await page.isVisible('#start-challenge'), 'it is back at the end').toBe(true);
    await page.click('text=all lessons');
    expect(await page.locator('[data-lesson]:has-text("from the past")').innerText()).toContain(
      '✓ solved',
    );
  });

  test('a challenge has its nodes, its task and its controls in view on a phone', async () => {
    await page.setViewportSize(PHONE);
    onTestFinished(() => page.setViewportSize(projectors[0]));
    await open(`${await pageOf('--lessons', fileOf('raft/single-change-2015'))}#challenge`);
    expect(await hidden(page, '.node, #lesson-text p, .footer button')).toEqual([]);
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
    const address = await pageOf('--lessons', fileOf('lessons/figure-8'));
    await open(address);
    const first = await narration();
    await open(`${address}#step=44`);
    expect(await narration()).not.toBe(first);
    await page.waitForURL(/#beat=\d+&step=44$/);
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
