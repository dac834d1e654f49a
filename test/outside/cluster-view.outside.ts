/** The cluster view in a real Chromium, by mouse and by keyboard. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { embedded, pageOf } from '../../sim/viewer/html.ts';
import { chromiumPath, launch, missing, openPage } from '../viewer/browser.ts';
import { recorded, scenarioText } from '../viewer/examples.ts';

const folder = mkdtempSync(join(tmpdir(), 'schism-cluster-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

if (chromiumPath === null) console.log(missing);
describe.skipIf(chromiumPath === null)('the cluster view', () => {
  let browser: Browser;
  beforeAll(async () => void (browser = await launch()));
  afterAll(() => browser.close());

  const reached = (page: Page, step: number) => page.waitForSelector(`[data-step="${step}"]`);
  const label = (page: Page, node: string) => page.textContent(`[data-node=${node}] .sr`);

  async function open(id: string, step: number) {
    const path = join(folder, 'page.html');
    const bytes = await recorded(scenarioText(id), '1');
    writeFileSync(path, pageOf({ traces: [embedded('run.msgpack', bytes)] }));
    const opened = await openPage(browser, `${pathToFileURL(path).href}#step=${step}`);
    await reached(opened.page, step);
    return opened;
  }

  test('clicks crash a node, cut a link and heal it, each in a fork of the last run', async () => {
    const { page, complaints } = await open('lessons/split-brain', 60);
    expect(await label(page, 'n1')).toMatch(/follower t2, election timer in \d+ ms/);
    expect(await page.locator('.ring .message').count()).toBe(3);
    await page.click('[data-node=n3]');
    await reached(page, 61);
    expect(await label(page, 'n3')).toBe('n3 down, press to restart');
    await page.click('[data-link="n1 n2"]');
    await reached(page, 62);
    expect(await page.textContent('.cuts')).toBe('Partitioned: n1–n2');
    await page.click('[data-link="n1 n2"]');
    await reached(page, 63);
    expect(await page.locator('.wire.cut').count()).toBe(0);
    expect(await label(page, 'n3')).toContain('down');
    await page.click('text=compare both runs');
    expect(await page.locator('[role=grid]').count()).toBe(2);
    expect(complaints).toEqual([]);
  });

  test('the keyboard crashes, restarts, sends a request and cuts a link', async () => {
    const { page, complaints } = await open('lessons/split-brain', 60);
    const press = async (keys: string) => {
      for (const key of keys.split(' ')) await page.keyboard.press(key);
    };
    await press('r Tab Enter');
    await reached(page, 61);
    expect(await label(page, 'n1')).toContain('down');
    await press('Space');
    await reached(page, 62);
    expect(await label(page, 'n1')).toContain('follower');
    await press('Tab Tab Tab Tab Tab ArrowDown ArrowDown Tab');
    await page.keyboard.type('put y 9\n');
    await reached(page, 63);
    await press('Tab j');
    await reached(page, 64);
    expect(await page.textContent('.knowledge tr:has-text("leader")')).toContain('y=9');
    await press('Tab Tab ArrowDown Tab Enter');
    await reached(page, 65);
    expect(await page.textContent('.cuts')).toBe('Partitioned: n1–n3');
    expect(complaints).toEqual([]);
  });

  test('Figure 8 shows the log on the disk of n5', async () => {
    const { page } = await open('raft/figure-8', 26);
    expect(await page.textContent('.knowledge tr.down')).toMatch(/n5 t3down, on disk:.*t3no-op c/);
    await page.click('#tab-state');
    await page.click('#panel button:text-is("n5")');
    expect(await page.textContent('#panel')).toMatch(/On its disk:.*votedFor "n5"/);
  });

  test('two leaders each have a column of match and next indexes', async () => {
    const { page } = await open('lessons/split-brain', 24);
    const heads = await page.locator('.knowledge th.progress').allTextContents();
    expect(heads).toEqual(['★ n1 t1match / next', '★ n3 t2match / next']);
  });

  test('only the Byzantine node is marked, and its message names the forged field', async () => {
    const { page } = await open('lessons/equivocating-primary', 4);
    expect(await page.locator('.ring .byzantine b').allTextContents()).toEqual(['★n1⚑']);
    const forged = 'PrePrepare (forged: batch.0.command.value is 2 instead of 1)';
    expect(await page.textContent('.ring .forged')).toContain(forged);
    expect(await page.textContent('#row-0-5')).toContain(forged);
  });
});
