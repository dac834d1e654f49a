/** The fake timers of a user's test stop neither a search nor its guards. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { simulate } from 'schism';
import { afterEach, beforeEach, expect, onTestFinished, vi } from 'vitest';
import { heap, HeapWatch } from '../../sim/programs/node/heap.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const HOUR_MS = 3_600_000;

const folder = temporaryFolder();
const run = join(folder, 'app.cjs');
const options = {
  programs: { app: { run } },
  faults: ['pause'],
  duration: '1s',
  seed: 1,
  out: `${folder}/out/`,
} as const;

beforeEach(() => {
  writeFileSync(
    run,
    `const { observe } = require('schism/observe');
    let last = Date.now();
    setInterval(() => {
      observe({ isLate: Date.now() - last > 200 });
      last = Date.now();
    }, 50);`,
  );
  vi.useFakeTimers();
});

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

slow('a search makes the same runs as with real timers', async () => {
  const test = { ...options, runs: 6, always: { holds: () => true } };
  const { covered } = await simulate(test);
  vi.useRealTimers();
  expect(covered).toEqual((await simulate(test)).covered);
});

slow('a failure is found and shrunk', async () => {
  const result = simulate({ ...options, always: { punctual: ({ app }) => !app[0]?.['isLate'] } });
  await expect(result).rejects.toThrow(/app is paused[^]*Shrunk/);
});

slow('fake time does not use up the time of a search', async () => {
  const advance = () => void vi.advanceTimersByTime(2 * HOUR_MS);
  const { runs } = await simulate({ ...options, runs: 6, time: '1h', finally: advance });
  expect(runs).toBe(6);
});

slow('a full heap is noticed under fake timers, and after a clock that ran ahead', () => {
  const { most } = heap;
  onTestFinished(() => void (heap.most = most));
  heap.most = -Infinity;
  expect(new HeapWatch().afterTick('app')).toContain('app has allocated most');
  vi.useRealTimers();
  const later = performance.now() + HOUR_MS;
  vi.spyOn(performance, 'now').mockReturnValueOnce(later);
  new HeapWatch().afterTick('earlier');
  expect(new HeapWatch().afterTick('app')).toContain('app has allocated most');
});
