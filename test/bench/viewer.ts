/** Measures the viewer on long traces in a real Chromium. */
import { spawn } from 'node:child_process';
import {
  mkdtempSync,
  openSync,
  closeSync,
  rmSync,
  statSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { openScenario } from '../../sim/load/run/open.ts';
import { packageVersion } from '../../sim/support/package/index.ts';
import { runScenario } from '../../sim/trace/run-scenario.ts';
import { embedded, pageOf } from '../../sim/report/viewer/html.ts';
import { readFileSync } from 'node:fs';
import { chromiumPath, launch, missing } from '../viewer/browser.ts';

/** Five Raft servers with message loss, for `events` events. */
const scenario = (events: number) => `name: a long run of Raft for the bench of the viewer
protocol: raft
cluster_config: { nodes: 5 }
network_assumptions: { latency_ms: 10, loss: 0.01 }
duration: 2h
max_events: ${events}
seed: 1
workload:
  clients: 2
  operations: register
  arrivals: { kind: closed, pause_min: 200ms, pause_max: 600ms }
invariants: [raft/election-safety]
`;

/** Writes the trace of a run with `events` events. */
async function record(path: string, events: number): Promise<void> {
  const text = scenario(events);
  const opened = await openScenario(text, 'bench.yaml', catalogue);
  if (!opened.ok) throw new Error(JSON.stringify(opened.problems));
  const about = { engine: packageVersion(), file: 'bench.yaml', text, mutants: [] };
  const file = openSync(path, 'w');
  const sink = (part: Uint8Array) => void writeSync(file, part);
  runScenario(opened.open.prepare('1'), { record: { about, sink } });
  closeSync(file);
}

interface Paces {
  readonly stepMs: number;
  readonly scrollP95Ms: number;
}

/**
 * Measures the milliseconds from a key press to the next frame, and between frames while scrolling.
 * Also returns the main thread's CPU time, which is less sensitive to machine load.
 */
async function paces(page: Page): Promise<Paces & { readonly cpuMs: number }> {
  await page.focus('[role=grid]');
  await page.keyboard.press('Home');
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const busy = async (): Promise<number> => {
    const { metrics } = await session.send('Performance.getMetrics');
    return (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? 0) * 1000;
  };
  const before = await busy();
  const measured = await page.evaluate<Paces>(measure);
  return { ...measured, cpuMs: ((await busy()) - before) / (STEPS + SCROLLS) };
}

const STEPS = 60;
const SCROLLS = 120;

/** Runs in the page. */
const measure = `(async () => {
  const frame = () => new Promise((resolve) => requestAnimationFrame(resolve));
  const percentile = (list, share) => list.sort((a, b) => a - b)[Math.floor(list.length * share)];
  const steps = [];
  for (let i = 0; i < ${STEPS}; i++) {
    const before = performance.now();
    document.activeElement.dispatchEvent(
      new KeyboardEvent('keydown', { key: i % 10 === 9 ? 'PageDown' : 'j', bubbles: true }));
    await frame();
    await frame();
    steps.push(performance.now() - before);
  }
  const grid = document.querySelector('[role=grid]');
  const frames = [];
  for (let i = 0; i < ${SCROLLS}; i++) {
    const before = performance.now();
    grid.scrollTop += i % 20 === 0 ? 50000 : 130;
    await frame();
    frames.push(performance.now() - before);
  }
  return { stepMs: percentile(steps, 0.95), scrollP95Ms: percentile(frames, 0.95) };
})()`;

export async function viewerBench(): Promise<object> {
  if (chromiumPath === null) return { skipped: missing };
  const folder = mkdtempSync(join(tmpdir(), 'schism-bench-'));
  const browser = await launch();
  try {
    const trace = join(folder, 'long.msgpack');
    await record(trace, 100_000);
    const html = join(folder, 'long.html');
    writeFileSync(html, pageOf({ traces: [embedded(trace, readFileSync(trace))] }));
    const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
    const before = performance.now();
    await page.goto(pathToFileURL(html).href, { waitUntil: 'commit' });
    await page.waitForSelector('.row');
    const firstPaintMs = performance.now() - before;
    await page.waitForSelector('text=/100,000 events/');
    const readMs = performance.now() - before;
    const result = {
      events: 100_000,
      traceMb: statSync(trace).size / 1e6,
      pageMb: statSync(html).size / 1e6,
      firstPaintMs,
      readMs,
      ...(await paces(page)),
    };
    await page.close();
    return { ...result, million: await million(folder, browser) };
  } finally {
    await browser.close();
    rmSync(folder, { recursive: true, force: true });
  }
}

async function million(
  folder: string,
  browser: Awaited<ReturnType<typeof launch>>,
): Promise<object> {
  const trace = join(folder, 'million.msgpack');
  await record(trace, 1_000_000);
  const root = join(import.meta.dirname, '../..');
  const args = ['--import', 'tsx', 'sim/cli/main.ts', 'view', trace, '--no-open'];
  const child = spawn(process.execPath, args, { cwd: root, stdio: ['ignore', 'pipe', 'inherit'] });
  try {
    const url = await new Promise<string>((resolve) => {
      child.stdout.once('data', (data: Buffer) => resolve(data.toString().trim()));
    });
    const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
    page.setDefaultTimeout(300_000);
    const before = performance.now();
    await page.goto(url, { waitUntil: 'commit' });
    await page.waitForSelector('.row');
    const firstPaintMs = performance.now() - before;
    await page.waitForSelector('text=/1,000,000 events/');
    const readMs = performance.now() - before;
    const heapMb = Number(await page.evaluate('performance.memory.usedJSHeapSize')) / 1e6;
    const traceMb = statSync(trace).size / 1e6;
    return { events: 1_000_000, traceMb, firstPaintMs, readMs, heapMb, ...(await paces(page)) };
  } finally {
    child.kill('SIGINT');
  }
}
