/** A slow check of determinism counts towards `time`, and a busy run pauses for signals. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { simulate } from 'schism';
import { afterEach, expect, vi } from 'vitest';
import { onActivity } from '../../sim/support/io/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
let files = 0;

/** Each test has a new file, because a program is checked only once. */
function counter() {
  const run = join(folder, `counter-${files++}.cjs`);
  writeFileSync(
    run,
    `const { observe } = require('schism/observe');
    let count = 0;
    observe({ count });
    setInterval(() => observe({ count: ++count }), 10);`,
  );
  return { programs: { app: { run } }, seed: 1, out: `${folder}/out/` };
}

/** Replaces real time. */
function stoppedClock(): { ms: number } {
  const clock = { ms: performance.now() };
  vi.spyOn(performance, 'now').mockImplementation(() => clock.ms);
  vi.spyOn(console, 'warn').mockImplementation(() => {});
  return clock;
}

afterEach(() => {
  vi.restoreAllMocks();
  onActivity(null);
});

/** The runs of a pass, of which each takes one of its ten seconds. */
async function runsAfter(checkMs: number, more: (runs: () => number) => object = () => ({})) {
  const clock = stoppedClock();
  const checkedAt = clock.ms + checkMs;
  onActivity((text) => {
    if (text === 'checking that the programs are deterministic: event 2') clock.ms = checkedAt;
  });
  const { runs } = await simulate({
    ...counter(),
    faults: [],
    duration: '50ms',
    quiet: '1ms',
    time: '10s',
    finally: () => void (clock.ms += 1000),
    ...more(() => (clock.ms - checkedAt) / 1000),
  });
  return runs;
}

slow('the check counts for up to half of the time', async () => {
  expect(await runsAfter(0)).toBe(9);
  expect(await runsAfter(3000)).toBe(6);
  expect(await runsAfter(20_000)).toBe(4);
});

slow('a test that needs the whole time for its pass still gets it', async () => {
  expect(await runsAfter(20_000, () => ({ runs: 8, requireAllRuns: true }))).toBe(8);
  expect(await runsAfter(20_000, (runs) => ({ sometimes: { late: () => runs() > 6.5 } }))).toBe(8);
});

slow(
  'a timeout that leaves under half of the stated runs is inconclusive',
  async () => {
    expect(await runsAfter(0, () => ({ runs: 100 }))).toBe(9);
    const timed = (runs: number) => runsAfter(0, () => ({ runs, time: undefined }));
    await expect(timed(1000)).rejects.toThrow(/^inconclusive: .*raise the timeout of the test/);
  },
  20_000,
);

slow('a signal gets through within a busy run', async () => {
  const clock = stoppedClock();
  const controller = new AbortController();
  let highest = 0;
  const result = simulate({
    ...counter(),
    faults: ['pause'],
    signal: controller.signal,
    always: {
      busy({ app }) {
        clock.ms += 100;
        highest = Math.max(highest, Number(app[0]?.['count']));
        if (highest === 5) setImmediate(() => controller.abort());
        return true;
      },
    },
  });
  await expect(result).rejects.toThrow('aborted');
  expect(highest).toBeLessThan(15);
});

slow('pauses change no run', async () => {
  const clock = stoppedClock();
  const test = { ...counter(), faults: ['pause', 'kill'], duration: '1s', runs: 6 } as const;
  const coveredAt = async (stepMs: number) => {
    const always = { busy: () => (clock.ms += stepMs) > 0 };
    return (await simulate({ ...test, always })).covered;
  };
  expect(await coveredAt(50)).toEqual(await coveredAt(0));
});
