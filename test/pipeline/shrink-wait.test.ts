/** A shrink waits briefly and spends little, but reports only what fails with the whole wait. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, expect, test } from 'vitest';
import { testPrograms } from '../../sim/frontends/simulate/index.ts';
import { drive } from '../../sim/support/io/drive.ts';
import { allowanceOf } from '../../sim/shrink/allowance.ts';
import { Replayer } from '../../sim/shrink/timed/replayer.ts';
import { simpler } from '../../sim/shrink/timed/simpler-timelines.ts';
import type { FinalTools } from '../../sim/programs/cluster/index.ts';
import { redis } from '../../sim/programs/stand-ins/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const run = join(folder, 'worker.mjs');
const TICK_MS = 25;
const FATAL_MS = 800;

// A long pause breaks the worker for good. After a short one it needs 12 s to recover.
writeFileSync(
  run,
  `import net from 'node:net'; import { observe } from 'schism/observe';
  const socket = net.connect(6379, 'redis').resume();
  let last = Date.now(), brokenUntil = 0, shown;
  setInterval(() => {
    const gap = Date.now() - last;
    last += gap;
    if (gap > ${FATAL_MS}) brokenUntil = Infinity;
    else if (gap > 150) brokenUntil = Math.max(brokenUntil, last + 12_000);
    const works = last >= brokenUntil;
    if (works === shown) return;
    shown = works;
    observe({ works });
    socket.write('SET works ' + works + '\\r\\n');
  }, ${TICK_MS});`,
);

const checks: Record<string, object> = {
  finally: async ({ redis: store }: FinalTools) => (await store.get('works')) === 'true',
  eventually: {
    works: ({ worker }: { worker: { works?: boolean }[] }) => worker[0]?.works === true,
  },
};

for (const [name, check] of Object.entries(checks)) {
  slow(`a failure of ${name} is not shrunk to a slow recovery (seed 1)`, async () => {
    const options = {
      programs: { redis: redis(), worker: { run } },
      faults: { pause: ['worker'] },
      machine: 'mild',
      duration: '10s',
      recoveryTime: '60s',
      seed: 1,
      runs: 20,
      maxFailures: 1,
      out: `${folder}/`,
      [name]: check,
    };
    const [saved] = (await testPrograms(options, run, { warn() {} })).failures;
    assert(saved?.failure.timeline);
    const { faults } = saved.failure.timeline;
    expect(faults).toHaveLength(1);
    expect(faults[0]?.forUs).toBeGreaterThan(1000 * (FATAL_MS - TICK_MS));
    expect(saved.kept?.trace.footer?.violation?.invariant).toContain(name);
  });
}

test.each([
  ['half of its runs', { runs: 1000, work: Infinity }, 10_000, 5_000_000],
  ['half of its work', { runs: Infinity, work: 6_000_000 }, 10_000, 3_000_000],
  ['forty runs, if it has only one', { runs: 1, work: Infinity }, 100_000, 4_000_000],
  ['a floor, if it is cheap', { runs: 1, work: Infinity }, 100, 400_000],
])('the allowance of a test is %s', (_, budget, work, total) => {
  expect(allowanceOf({ runs: 1, work }, budget, 400_000).total).toBe(total);
});

test('a pass ends with its allowance, and says that a shrink can go further', async () => {
  const allowance = { total: 4500, inVain: Infinity };
  const replayer = new Replayer({ budget: Infinity, interrupted: () => false, allowance });
  function* passes() {
    replayer.replays++;
    replayer.work += 1000;
    yield;
  }
  await drive(replayer.fewest([1, 2, 3, 4, 5, 6, 7, 8], passes));
  expect(replayer).toMatchObject({ replays: 5, canGoFurther: true, wasCutShort: false });
});

test('the longer of two faults is tried alone before each of the preceding events', () => {
  const pause = { atUs: 9000, forUs: 500_000, fault: { kind: 'pause', nodes: ['a'] } } as const;
  const partner = { atUs: 9000, fault: { kind: 'break', nodes: ['a'] } } as const;
  const moments = [3000, 6000, 12_000].map((atUs) => ({ atUs, what: 'reply' }));
  const drawn = [{ ...pause, atUs: 0, forUs: 800_000 }, partner, pause];
  const alone = [...simpler([partner, pause], moments, [], { drawn })]
    .filter((faults) => faults.length === 1)
    .flat()
    .filter(({ fault }) => fault === pause.fault);
  expect(alone.map(({ atUs }) => atUs)).toEqual([9000, 5999, 2999]);
  expect(alone.map(({ forUs }) => forUs)).toEqual([500_000, 800_000, 800_000]);
});
