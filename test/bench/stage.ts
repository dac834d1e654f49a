/** Measures the live stage in a real Chromium: the time of a frame, and memory over an hour. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { Page } from 'playwright-core';
import { pageOf } from '../../sim/report/viewer/html.ts';
import { Session } from '../../sim/report/viewer/live/session.ts';
import { launch } from '../viewer/browser.ts';
import { goTo, projectors, settled } from '../viewer/layout.ts';

const FRAMES = 300;

/** The processor time of the page's main thread, so that other processes do not count. */
async function msPerFrame(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const spent = async () => {
    const { metrics } = await session.send('Performance.getMetrics');
    return metrics.find(({ name }) => name === 'TaskDuration')?.value ?? NaN;
  };
  const before = await spent();
  await page.evaluate(`(async () => {
    for (let i = 0; i < ${FRAMES}; i++) await new Promise(requestAnimationFrame);
  })()`);
  const ms = (1000 * ((await spent()) - before)) / FRAMES;
  await session.detach();
  return ms;
}

/** Five Raft nodes at 1920×1080: at the usual speed, and in real time. */
export async function frameTimes(): Promise<{ slowMs: number; realTimeMs: number }> {
  const folder = mkdtempSync(join(tmpdir(), 'schism-stage-'));
  const browser = await launch();
  try {
    const path = join(folder, 'live.html');
    writeFileSync(path, pageOf({ traces: [], live: 'raft' }));
    const page = await browser.newPage({ viewport: projectors[1], reducedMotion: 'reduce' });
    await page.goto(pathToFileURL(path).href);
    await settled(page);
    await goTo(page, 2000);
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await page.keyboard.press('Space');
    const slowMs = await msPerFrame(page);
    await page.keyboard.type('+++++');
    return { slowMs, realTimeMs: await msPerFrame(page) };
  } finally {
    await browser.close();
    rmSync(folder, { recursive: true, force: true });
  }
}

/** What a session holds after 1, 30 and 60 minutes. The page keeps only the latest scene. */
export function sessionMegabytes(): number[] {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  const used = () => {
    collect();
    return process.memoryUsage().heapUsed / 1e6;
  };
  const session = new Session({ protocol: 'raft', nodes: 5, mutant: null, hasClient: true });
  const before = used();
  return [1, 30, 60].map((minutes) => {
    session.go(minutes * 60_000_000);
    return used() - before;
  });
}
