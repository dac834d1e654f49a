/** The viewer in a real Chromium, opened from file:// and used as a user would. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { pageOf, embedded } from '../../../sim/report/viewer/html.ts';
import { cli } from '../../cli/harness.ts';
import { chromiumPath, launch, missing, openPage, searched } from '../../viewer/browser.ts';
import { recorded, scenarioText } from '../../viewer/examples.ts';
import { hidden } from '../../viewer/phone.ts';

const folder = mkdtempSync(join(tmpdir(), 'schism-viewer-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** A page with these traces in it, as a file. */
function written(name: string, traces: readonly Uint8Array[]): string {
  const path = join(folder, `${name}.html`);
  const given = traces.map((bytes, i) => embedded(`${name}-${i}.msgpack`, bytes));
  writeFileSync(path, pageOf({ traces: given }));
  return pathToFileURL(path).href;
}

if (chromiumPath === null) console.log(missing);
describe.skipIf(chromiumPath === null)('the page', () => {
  let browser: Browser;
  let violated: Uint8Array;
  let quiet: Uint8Array;
  beforeAll(async () => {
    browser = await launch();
    violated = await recorded(scenarioText('raft/figure-8'), '1');
    quiet = await recorded(scenarioText('split-brain'), '42');
  });
  afterAll(() => browser.close());

  const open = (url: string) => openPage(browser, url);
  const step = async (page: Page) => Number(await page.inputValue('#step'));
  const spoken = (page: Page) => page.textContent('#spoken');

  test('opens at the violation, and is walked with the keyboard alone', async () => {
    const { page, complaints } = await open(written('walk', [violated]));
    expect(await step(page)).toBe(34);
    expect(await spoken(page)).toContain('violation raft/leader-completeness');
    await page.keyboard.press('Home');
    expect(await step(page)).toBe(0);
    for (const key of ['j', 'ArrowDown', 'j']) await page.keyboard.press(key);
    expect(await step(page)).toBe(3);
    await page.keyboard.press('k');
    expect(await spoken(page)).toMatch(/^step 2, 275\.439ms, n3: n1 → n3 RequestVote/);
    await page.keyboard.press('s');
    expect(await spoken(page)).toMatch(/^step 0, .*n1 election/);
    await page.keyboard.press(']');
    expect(await step(page)).toBe(3);
    await page.keyboard.press('[');
    expect(await step(page)).toBe(0);
    await page.keyboard.press('v');
    expect(await step(page)).toBe(34);
    await page.keyboard.press('N');
    expect(await step(page)).toBeLessThan(34);
    await page.keyboard.press('g');
    await page.keyboard.type('26');
    await page.keyboard.press('Enter');
    expect(await step(page)).toBe(26);
    await page.keyboard.press('Escape');
    await page.keyboard.press('?');
    expect(await page.isVisible('dialog')).toBe(true);
    await page.keyboard.press('Escape');
    expect(await page.isVisible('dialog')).toBe(false);
    expect(complaints).toEqual([]);
    await page.close();
  });

  test('says which facts contradict one another, and leads from cause to cause', async () => {
    const { page, complaints } = await open(written('why', [violated]));
    const banner = await page.textContent('.facts');
    expect(banner).toContain('n1 commits entry 2 of term 2');
    expect(banner).toContain('n5 now leads with entry 2 of term 3');
    await page.click('.facts button >> nth=0');
    expect(await step(page)).toBe(26);
    await page.click('#tab-why');
    expect(await page.textContent('#panel h3')).toBe('What led to step 26');
    await page.click('text=What led to the violation?');
    const chain = page.locator('.chain li');
    const length = await chain.count();
    expect(length).toBeGreaterThan(5);
    const first = chain.nth(0).locator('button');
    await first.click();
    expect(await first.textContent()).toMatch(new RegExp(`^${await step(page)} · `));
    await page.selectOption('#panel select', '2');
    expect(await page.getAttribute('[role=grid]', 'aria-rowcount')).toBe(String(length + 1));
    expect(complaints).toEqual([]);
    await page.close();
  });

  test('the list of events is a grid whose rows say what happens', async () => {
    const { page } = await open(written('grid', [quiet]));
    await page.waitForSelector('text=3,554 events');
    expect(await page.getAttribute('[role=grid]', 'aria-rowcount')).toBe('3555');
    await page.focus('[role=grid]');
    await page.keyboard.press('End');
    const active = await page.getAttribute('[role=grid]', 'aria-activedescendant');
    const row = page.locator(`#${active}`);
    expect(await row.getAttribute('aria-rowindex')).toBe('3555');
    expect(await row.getAttribute('aria-label')).toMatch(/^step 3553, /);
    expect(await page.locator('[role=row]').count()).toBeLessThan(80);
    await page.close();
  });

  test('a message shows its size, its route, and what was sent with it', async () => {
    const { page, complaints } = await open(written('message', [violated]));
    await page.keyboard.press('g');
    await page.keyboard.type('1');
    await page.keyboard.press('Enter');
    await page.click('#tab-step');
    const told = (await page.textContent('#panel')) ?? '';
    expect(told).toMatch(/270\.595ms at n2, 6\.534ms after it was sent in 0 n1 election/);
    expect(told).toMatch(/Sent together with it2 n1 → n3 RequestVote/);
    expect(told).toMatch(/Payload, \d+ bytes/);
    expect(complaints).toEqual([]);
    await page.close();
  });

  test('a message in flight can be dropped from the pending list', async () => {
    const { page } = await open(written('pending', [violated]));
    await page.fill('#step', '20');
    await page.keyboard.press('Enter');
    await page.click('#tab-pending');
    expect(await page.textContent('#panel')).toContain('▶ n1 → n3 AppendEntries');
    await page.click('#panel li:has-text("▶") >> text=drop');
    expect(await page.textContent('#panel')).toContain('drop n1 → n3 AppendEntries');
    await page.close();
  });

  test('plays to the end and stops there', async () => {
    const { page } = await open(written('play', [violated]));
    await page.click('#more');
    await page.selectOption('[aria-label="playback speed"]', '20');
    await page.focus('[role=grid]');
    await page.keyboard.press('Home');
    await page.keyboard.press('p');
    await page.waitForSelector('[aria-label=pause]');
    await page.waitForSelector('[aria-label=play]');
    expect(await step(page)).toBe(34);
    await page.close();
  });

  test('dragging over the overview filters to that range', async () => {
    const { page } = await open(written('brush', [quiet]));
    await page.waitForSelector('text=3,554 events');
    const strip = await page.locator('.overview canvas').boundingBox();
    if (strip === null) throw new Error('no strip');
    await page.mouse.move(strip.x + 200, strip.y + 30);
    await page.mouse.down();
    await page.mouse.move(strip.x + 400, strip.y + 30, { steps: 4 });
    await page.mouse.up();
    expect(await page.inputValue('#filter')).toMatch(/^step:\d+\.\.\d+$/);
    expect(await searched(page)).toMatch(/^[\d,]+ of 3,554 events$/);
    await page.close();
  });

  test('a filter hides what does not fit, and a permalink leads back there', async () => {
    const { page, complaints } = await open(written('link', [quiet]));
    await page.keyboard.press('/');
    await page.fill('#filter', 'node:n3 type:RequestVote');
    const count = await searched(page);
    expect(count).toMatch(/^\d+ of 3,554 events$/);
    await page.focus('[role=grid]');
    await page.keyboard.press('Home');
    await page.keyboard.press('j');
    await page.click('#tab-state');
    const at = await step(page);
    // The URL is updated after a short delay.
    await page.waitForURL(new RegExp(`step=${at}&.*tab=state`));
    const address = page.url();
    const other = await open(address);
    expect(await step(other.page)).toBe(at);
    expect(await searched(other.page)).toBe(count);
    expect(await other.page.getAttribute('#tab-state', 'aria-selected')).toBe('true');
    expect([...complaints, ...other.complaints]).toEqual([]);
    await page.close();
    await other.page.close();
  });

  test('jumps to the last write of a field, and runs until a predicate holds', async () => {
    const { page } = await open(`${written('writes', [quiet])}#step=0`);
    await page.click('#tab-step');
    await page.keyboard.press('u');
    await page.keyboard.type('commitIndex >= 5');
    await page.keyboard.press('Enter');
    await searched(page);
    const at = await step(page);
    const changes = await page.textContent('.changes');
    expect(changes).toContain('commitIndex');
    await page.click('[aria-label="next write of state.commitIndex"]');
    expect(await step(page)).toBeGreaterThan(at);
    await page.click('[aria-label="last write of state.commitIndex"]');
    expect(await step(page)).toBe(at);
    await page.click('#more');
    await page.fill('#until', 'n2.role = leader');
    await page.keyboard.press('Enter');
    await searched(page);
    expect(await page.textContent('.notice')).toContain('does not become true');
    await page.close();
  });

  test('without the decisive message the violation comes later; the fork replays', async () => {
    const { page, complaints } = await open(written('fork', [violated]));
    await page.keyboard.press('i');
    await page.click('text=What if it had been lost?');
    expect(await page.textContent('#panel')).toContain('drop n4 → n5 RequestVoteReply');
    expect(await hidden(page, '#run-fork')).toEqual([]);
    await page.click('#run-fork');
    await page.waitForSelector('#forked');
    const text = await page.textContent('#forked');
    expect(text).toContain('leads term 6');
    expect(await page.locator('[role=grid]').count()).toBe(2);
    expect(await page.textContent('.banner')).toContain('The runs diverge at step');
    const hash = /hash ([0-9a-f]{16})/.exec(text ?? '')?.[1];
    const files = { trace: join(folder, 'fork.msgpack'), yaml: join(folder, 'fork.yaml') };
    for (const [name, path] of Object.entries(files)) {
      const download = page.waitForEvent('download');
      await page.click(`#save-${name}`);
      await (await download).saveAs(path);
    }
    const replay = await cli(['replay', files.trace, '--json']);
    expect(JSON.parse(replay.out)).toMatchObject({ outcome: 'same', hash });
    const rerun = await cli(['run', files.yaml, '--no-trace', '--json']);
    expect(JSON.parse(rerun.out)).toMatchObject({ hash });
    expect(complaints).toEqual([]);
    await page.close();
  });

  test('two traces are shown side by side, and their cursors stay in sync', async () => {
    const other = await recorded(scenarioText('raft/figure-8-clean'), '1');
    const { page, complaints } = await open(written('two', [violated, other]));
    expect(await page.textContent('.banner')).toContain('step 35');
    expect(await page.getAttribute('#rows-1 [aria-selected=true]', 'id')).toBe('row-1-34');
    await page.click('#tab-state');
    expect(await page.textContent('#panel')).toContain(
      'All nodes have the same state in both runs.',
    );
    await page.focus('#rows-0');
    await page.keyboard.press('Home');
    await page.keyboard.press('j');
    const chosen = page.locator('#rows-1 [aria-selected=true]');
    expect(await chosen.getAttribute('id')).toBe('row-1-1');
    await page.keyboard.press('c');
    await page.keyboard.press('End');
    const alone = await page.locator('#rows-1 [aria-selected=true]').getAttribute('aria-label');
    expect(alone).toContain('only in this trace');
    expect(await page.textContent('#panel')).toMatch(
      /Differences from two-0.msgpack.*n5 commitIndex/s,
    );
    expect(complaints).toEqual([]);
    await page.close();
  });

  test('a damaged trace says where it broke, and its beginning is shown', async () => {
    const broken = quiet.slice();
    const middle = broken.length >> 1;
    broken[middle] = (broken[middle] ?? 0) ^ 0xff;
    const { page } = await open(written('broken', [broken]));
    expect(await page.textContent('[role=alert]')).toMatch(/damaged at byte \d+.*can be used/);
    expect(await page.locator('.row').count()).toBeGreaterThan(10);
    await page.close();
  });

  test('an edited scenario runs in the page, or says what is wrong with it', async () => {
    const { page } = await open(written('edit', [violated]));
    await page.click('#tab-scenario');
    const text = readFileSync(
      join(import.meta.dirname, '../../../scenarios/raft/figure-8.yaml'),
      'utf8',
    );
    await page.fill('#scenario-text', text.replace('protocol: raft', 'protocol: rafft'));
    await page.click('#run-scenario');
    expect(await page.textContent('#panel [role=alert]')).toContain('raft');
    await page.fill('#scenario-text', scenarioText('raft/basic-election'));
    await page.click('#run-scenario');
    await page.waitForSelector('#rows-1');
    expect(await page.textContent('.notice')).toContain('no invariant is violated');
    await page.close();
  });
});
