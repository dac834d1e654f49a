/** The stage in a real Chromium. Its clock stays frozen: the tests move the timeline. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { readTrace, traceEncoder, unpack } from '../../../sim/trace/index.ts';
import { cli, main } from '../../cli/harness.ts';
import { isSoak } from '../../helpers/amount.ts';
import { chromiumPath, launch, missing } from '../../viewer/browser.ts';
import { goTo, layoutProblems, projectors, settled, wordsBeside } from '../../viewer/layout.ts';
import { expectShown } from '../../viewer/show-me.ts';

const folder = mkdtempSync(join(tmpdir(), 'schism-stage-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

if (chromiumPath === null) console.log(missing);
describe.skipIf(chromiumPath === null)('the stage', () => {
  let browser: Browser;
  let page: Page;
  const errors: string[] = [];
  const live = join(folder, 'live.html');
  beforeAll(async () => {
    browser = await launch();
    page = await browser.newPage({ viewport: projectors[0], reducedMotion: 'reduce' });
    page.on('pageerror', ({ message }) => errors.push(message));
    await cli(['view', '--live', '--html', live]);
  });
  afterAll(() => browser.close());

  const then = (action: Promise<unknown>) => action.then(() => settled(page));
  const open = (path: string) => then(page.goto(pathToFileURL(path).href));
  const choose = (name: string, value: string) =>
    then(page.selectOption(`[aria-label="${name}"]`, value));
  const label = (node: string) => page.getAttribute(`[data-node=${node}]`, 'aria-label');
  const count = (selector: string) => page.locator(selector).count();
  async function press(keys: string) {
    for (const key of keys.split(' ')) await then(page.keyboard.press(key));
  }
  async function centre(selector: string) {
    const {
      x = 0,
      y = 0,
      width = 0,
      height = 0,
    } = (await page.locator(selector).first().boundingBox()) ?? {};
    return [x + width / 2, y + height / 2] as const;
  }
  async function click(...selectors: string[]) {
    for (const selector of selectors) await then(page.mouse.click(...(await centre(selector))));
  }
  const button = (text: string) => `.bar button:has-text("${text}")`;
  const node = (name: string) => `[data-node=${name}]`;

  async function drag(from: readonly [number, number], to: readonly [number, number]) {
    await page.mouse.move(...from);
    await page.mouse.down();
    await page.mouse.move(...to, { steps: 2 });
    await then(page.mouse.up());
  }

  const mouse = {
    crash: () => click(node('n4'), button('crash')),
    restart: () => click(button('restart')),
    pause: () => click(node('n5'), button('pause')),
    resume: () => click(button('resume')),
    link: () => click('[data-link="n1 n2"] .target'),
    partition: () => drag([20, 430], [660, 430]),
    heal: () => click(button('heal')),
    request: (leader: string) => click(node(leader), button('send')),
    hold: () => click('.message:not([data-crowded])', button('hold')),
    release: () => click('.message:has-text("‖")', button('deliver now')),
    drop: () => click('.message:not([data-crowded])', button('drop')),
    byzantine: () => click(node('n4'), button('Byzantine')),
    back: () => click('[aria-label=time]'),
    faster: () => click('[aria-label=faster]'),
    save: (what: string) => click('#more', button(what), '#more'),
  };
  const keyboard: typeof mouse = {
    crash: () => press('4 c'),
    restart: () => press('c'),
    pause: () => press('5 p'),
    resume: () => press('p'),
    link: () => press('1 l 2'),
    partition: () => press('h 3 s 4 s'),
    heal: () => press('h'),
    request: (leader) => press(`${leader.slice(1)} w`),
    hold: () => press('m o'),
    release: () => press('m n'),
    drop: () => press('m d'),
    byzantine: () => press('4 b'),
    back: () => press('ArrowLeft'),
    faster: () => press('+'),
    save: (what) => press(what === 'scenario' ? 'y' : 't'),
  };

  test.each([
    ['mouse', mouse],
    ['keyboard', keyboard],
  ] as const)('every action works by %s, and the saved session replays', async (name, user) => {
    await open(live);
    await goTo(page, 400);
    await user.crash();
    expect(await label('n4')).toContain('down');
    await user.restart();
    expect(await label('n4')).toContain('follower');
    await user.pause();
    expect(await label('n5')).toContain('paused');
    await user.resume();
    await user.link();
    expect(await count('.wire.cut[data-link="n1 n2"]')).toBe(1);
    await user.partition();
    expect(await count('.wire.cut')).toBe(6);
    expect(await count('.wire.cut[data-link="n3 n4"]')).toBe(0);
    await user.heal();
    await user.request((await page.getAttribute('.node[aria-label*=leader]', 'data-node')) ?? '');
    expect(await count('.slot[title="x=1"]')).toBe(1);
    await user.hold();
    await goTo(page, 440);
    expect(await count('.message:has-text("‖")')).toBe(1);
    await user.release();
    expect(await count('.message:has-text("‖")')).toBe(0);
    const flying = await count('.message');
    await user.drop();
    expect(await count('.message')).toBe(flying - 1);
    await goTo(page, 700);
    expect(await count('.slot.decided[title="x=1"]')).toBe(5);
    await user.crash();
    await user.back();
    expect(await label('n4')).toContain('follower');
    await user.byzantine();
    await goTo(page, 710);
    expect(await label('n4'), 'the fork has no crash').toMatch(/follower.*Byzantine/);
    await user.faster();
    expect(await page.textContent('.speed')).toBe('25× slower');

    const files = { 'save trace': `${name}.msgpack`, scenario: `${name}.yaml` };
    for (const [what, file] of Object.entries(files)) {
      const download = page.waitForEvent('download');
      await user.save(what);
      await (await download).saveAs(join(folder, file));
    }
    const hash = /hash (\w{16})/.exec((await page.textContent('.caption')) ?? '')?.[1];
    const replay = await cli(['replay', join(folder, files['save trace']), '--json']);
    expect(JSON.parse(replay.out)).toMatchObject({ outcome: 'same', hash });
    const rerun = await cli(['run', join(folder, files.scenario), '--no-trace', '--json']);
    // A session may end before its Byzantine node has told a lie.
    const reasons = rerun.code === 0 ? [] : [{ code: 'no-lie-told' }];
    expect(JSON.parse(rerun.out)).toMatchObject({ hash, verdict: { failures: [], reasons } });
    expect(errors).toEqual([]);
  });

  test('messages move while the clock runs; "show me" plays a failure', async () => {
    await open(live);
    await choose('break it', 'quorum-third');
    await click(button('show me'));
    expect(await page.textContent('#lesson-text')).toMatch(/The bug: .*The search found/);
    await press('ArrowRight');
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await page.keyboard.press('Space');
    const place = await page.locator('.message').first().getAttribute('style');
    await page.waitForFunction(`document.querySelector('.message')?.style.cssText !== '${place}'`);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await press('g');
    expect(await page.textContent('.turn')).toMatch(/is now leader.*missing rule matters/);
    await then(page.locator('[aria-label=step]').press('End'));
    expect(await page.textContent('.harm b')).toMatch(/^index \d: .* ≠ /);
    expect(await layoutProblems(page)).toEqual([]);
    await press('v 1 s 2 s');
    await goTo(page, 2000);
    expect(await count('.lamps .violated'), 'the same by hand').toBe(1);
    await press('g');
    expect(await page.textContent('#lesson-text')).toMatch(/The bug: .*shortest form of your run/);
    await press('g');
    expect(await page.textContent('.turn')).toMatch(/is now leader.*missing rule matters/);
    expect(errors).toEqual([]);
  });

  test('"show me" fails also where a run depends on the numbers of requests', async () => {
    await open(live);
    await choose('protocol', 'pbft');
    await expectShown(page, [
      'pbft-quorum-fixed-2f+1-n',
      'pbft-null-digest',
      'pbft-messages-during-vc',
    ]);
    expect(errors).toEqual([]);
  });

  test('keys work after a choice, which can be undone; a bad request stops nothing', async () => {
    await open(live);
    await press('2 c');
    for (const [list, value, key] of [
      ['nodes', '4', '3'],
      ['break it', 'quorum-third', 'a'],
    ] as const) {
      await page.focus(`[aria-label="${list}"]`);
      await choose(list, value);
      await press(key);
      expect(await page.inputValue(`[aria-label="${list}"]`)).toBe(value);
    }
    await press('3 c');
    expect(await label('n3')).toContain('down');
    await click('label:has-text("a client")');
    await page.keyboard.press('Space');
    await page.waitForSelector(button('freeze'));
    expect(await page.isChecked('[type=checkbox]')).toBe(false);
    await press('z');
    expect(await label('n3')).toContain('down');

    await page.keyboard.press('Space');
    for (const text of ['', 'put']) {
      await page.fill('[aria-label=request]', text);
      await page.keyboard.press('Enter');
    }
    await page.waitForSelector('.caption:has-text("needs key and value")');
    expect(await page.isVisible(button('freeze'))).toBe(true);
  });

  test('a node times out, and the vote splits', async () => {
    await open(live);
    await goTo(page, 700);
    expect(await page.textContent('.logs')).toMatch(/match \d+next \d+/);
    await press('3 e');
    expect(await count('[data-node=n3] .given')).toBe(1);
    await press('x');
    await goTo(page, 800);
    expect(await count('.node[aria-label*=candidate] .given')).toBe(4);
    expect(await page.textContent('.legend')).toContain('votes received');
  });

  test('the page is calm until a node is clicked, and votes name their value', async () => {
    await open(live);
    await goTo(page, 1522);
    expect(await wordsBeside(page)).toBeLessThanOrEqual(80);
    expect(await page.isVisible(button('crash'))).toBe(false);
    const ring = await page.locator('.ring').boundingBox();
    await choose('protocol', 'pbft');
    await goTo(page, 1500);
    await click(node('n1'), button('send'));
    await goTo(page, 1535);
    expect(await count('.message:has-text("Commit x=1")')).toBeGreaterThan(0);
    expect(await page.locator('.ring').boundingBox()).toEqual(ring);
  });

  test('nothing is small, cut off or overlapping, with 3 to 7 nodes', async () => {
    await open(live);
    const all = ['raft', 'multi-paxos', 'pbft'].flatMap((protocol) =>
      ['3', '4', '5', '6', '7'].map((nodes) => `${protocol} ${nodes}`),
    );
    const quick = ['raft 3', 'multi-paxos 5', 'pbft 7'];
    for (const [i, cluster] of (isSoak ? all : quick).entries()) {
      const [protocol = '', nodes = ''] = cluster.split(' ');
      await choose('protocol', protocol);
      await choose('nodes', nodes);
      await page.emulateMedia({ colorScheme: i % 2 === 0 ? 'light' : 'dark' });
      await goTo(page, 1500);
      await click(node('n2'));
      await press('c 3 b 1 w');
      await goTo(page, 1522);
      for (const size of projectors.toReversed()) {
        await page.setViewportSize(size);
        // The stage measures itself in one frame, and is redrawn in the next.
        await page.evaluate(
          'new Promise((f) => requestAnimationFrame(() => requestAnimationFrame(f)))',
        );
        expect.soft(await layoutProblems(page), cluster).toEqual([]);
      }
    }
    await page.addStyleTag({ content: '.lamps { font-size: 12px } .logs table { margin: 12em }' });
    expect((await layoutProblems(page)).join(), 'the check can fail').toMatch(/small.*cut off/);
  });

  test('a run of programs can be forked only by the page that schism view serves', async () => {
    const trace = join(folder, 'programs.msgpack');
    await cli(['run', 'test/viewer/programs.yaml', '-o', trace]);
    await cli(['view', '--html', join(folder, 'programs.html'), trace]);
    await page.goto(pathToFileURL(join(folder, 'programs.html')).href);
    await page.waitForSelector('#tab-state');
    expect(await count('#tab-fork')).toBe(0);
    await press('r');
    expect(await count('[aria-label=actions]')).toBe(0);

    const server = spawn(process.execPath, [...main, 'view', trace, '--no-open']);
    try {
      const url = String(await once(server.stdout, 'data')).trim();
      await page.goto(`${url}#step=40`);
      await then(page.click('#stage'));
      expect(await page.textContent('.ring')).toMatch(/leader/);
      expect(await page.textContent('.stage')).not.toContain('Datagram');
      expect(await layoutProblems(page)).toEqual([]);
      await press('2 c');
      expect(await label('raft-2')).toContain('down');

      const token = /"forkToken":"([^"]+)"/.exec(await (await fetch(url)).text())?.[1] ?? '';
      const { header, start } = readTrace(readFileSync(trace)).trace ?? {};
      const other = { ...header, scenario: { ...header?.scenario, text: 'program: ./other.ts' } };
      const body = traceEncoder().encode({
        header: other,
        start,
        before: [],
        edits: [],
        after: [],
      });
      const post = (headers: Record<string, string>) =>
        fetch(`${url}fork`, { method: 'POST', headers, body });
      expect((await post({})).status).toBe(403);
      expect((await post({ 'x-schism-token': token, origin: 'null' })).status).toBe(403);
      const refused = await (await post({ 'x-schism-token': token })).bytes();
      expect(unpack(refused)).toEqual({
        type: 'failed',
        problem: 'this run is not one that schism view serves',
      });
    } finally {
      server.kill();
    }
    expect(errors).toEqual([]);
  });
});
