/** A timed shrink plays little, says how far it got, and has one result for any number of jobs. */
import { Replayer, unlimitedReplayer } from '../../sim/shrink/timed/replayer.ts';
import { sharedVerdicts, Verdicts } from '../../sim/shrink/loop/verdicts.ts';
import { sourceOf } from '../../sim/load/run/reopen.ts';
import { minimizing } from '../../sim/shrink/stages.ts';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, expect, test, vi } from 'vitest';
import { catalogue } from '../../sim/load/registry/index.ts';
import { openScenario } from '../../sim/load/run/index.ts';
import { describe, failureIn } from '../../sim/pipeline/index.ts';
import { recordWholeRun } from '../../sim/play/play.ts';
import { minimize } from '../../sim/shrink/minimize.ts';
import { drive } from '../../sim/support/io/drive.ts';
import { task } from '../../sim/shrink/threads.ts';
import { Pool } from '../../sim/support/threads/index.ts';
import { shrinkText } from '../../sim/report/index.ts';
import { replayPrepared } from '../../sim/trace/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { plainStyle } from '../../sim/support/io/index.ts';

const verbose = { ...plainStyle(), isVerbose: true };

const folder = temporaryFolder();

const files = {
  'package.json': '{}',
  'load.cjs': `const { isRemoved } = require('schism/observe');
    const sent = new Set();
    let id = 0;
    setInterval(() => {
      if (!isRemoved(++id)) sent.add(id);
      if (sent.has(3) && sent.has(17)) throw new Error('3 meets 17');
    }, 10);`,
  'stale.mjs': `import { operation } from 'schism/observe';
    let count = 0;
    setInterval(async () => {
      await operation('write', 'x', ++count, () => {});
      await operation('read', 'x', () => (count === 5 ? 4 : count));
    }, 100);`,
};
for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);

const scenarioOf = (run: string, duration: string): string =>
  JSON.stringify({
    programs: { app: { run } },
    allowed_faults: ['pause'],
    machine: 'mild',
    duration,
  });

async function failing(run: string, duration = '1s') {
  const opened = await openScenario(scenarioOf(run, duration), join(folder, 'a.yaml'), catalogue);
  assert(opened.ok);
  const trace = recordWholeRun(opened.open, '1')?.trace;
  const failure = trace && (await failureIn(trace));
  assert(trace && failure);
  return { failure, trace };
}

slow('a load keeps only the requests that matter, with one job or two (seed 1)', async () => {
  const { failure } = await failing('./load.cjs');
  const alone = await minimize(failure, {});
  expect(alone.failure.subject.scenario.kept_requests).toEqual({ app: ['3', '17'] });
  const shared = await minimize(failure, { jobs: { threads: 2, isLazy: false } });
  expect(shared.shrunk).toEqual(alone.shrunk);
  expect(describe(shared, failure.subject).kept?.text).toContain('kept_requests');
});

slow('a worker spares this thread the candidates that it has seen pass (seed 1)', async () => {
  const { failure } = await failing('./load.cjs');
  const before = failure.steps.length;
  const fails = vi.spyOn(Replayer.prototype, 'fails');
  const alone = await minimize(failure, {});
  const played = fails.mock.calls.length;
  const table = sharedVerdicts();
  const { subject, ...run } = failure;
  const input = { subject: sourceOf(subject), run, before, limits: {}, table };
  await new Promise((onReply) => new Pool(task, input, 1, { onReply }).start(null));
  fails.mockClear();
  const shared = await drive(minimizing(failure, before, { verdicts: new Verdicts(table) }));
  expect(shared.shrunk).toEqual(alone.shrunk);
  expect(fails.mock.calls.length).toBeLessThan(played - 5);
  fails.mockRestore();
});

slow('a shrink with one job starts no worker, however long it takes (seed 1)', async () => {
  const { failure } = await failing('./load.cjs');
  const start = vi.spyOn(Pool.prototype, 'start');
  await minimize(failure, { jobs: { threads: 1, isLazy: false } });
  expect(start).not.toHaveBeenCalled();
  start.mockRestore();
});

slow('an interrupted shrink tries nothing, and claims nothing (seed 1)', async () => {
  const { failure } = await failing('./load.cjs');
  const result = await minimize(failure, { signal: AbortSignal.abort() });
  expect(shrinkText(describe(result, failure.subject), verbose)).toContain(
    '(0 tries); stopped early',
  );
});

slow(
  'a stale read is dated by its reply, and only another release may have dated it later (seed 1)',
  async () => {
    const { failure, trace } = await failing('./stale.mjs', '20s');
    const { violation, subject } = failure;
    expect(violation.event).toBe(violation.facts.at(-1)?.event);
    expect(violation.at).toBeLessThan(600_000);
    const { footer, events } = trace;
    assert(footer?.violation);
    const late = { ...footer.violation, event: events.length - 1, at: footer.counters.virtualUs };
    const stored = { ...trace, footer: { ...footer, violation: late } } as typeof trace;
    const divergenceIn = (release?: string) =>
      replayPrepared(stored, subject.prepare('1'), [], release).divergence;
    expect(divergenceIn('99.0.0')).toBeNull();
    expect(divergenceIn()?.message).toContain('the verdict differs');
  },
);

slow('a kept failure that still fails is not shrunk again (seed 1)', async () => {
  const file = join(folder, 'kept.yaml');
  writeFileSync(file, scenarioOf('./load.cjs', '1s'));
  const args = [
    'search',
    file,
    '--seed=1',
    '--runs=1',
    '--regressions',
    `${folder}/kept`,
    '-o',
    `${folder}/`,
  ];
  expect((await cli(args)).out).toContain('Shrunk ');
  const { code, out } = await cli(args);
  expect(out).toMatch(/3 meets 17[^]*Not shrunk again/);
  expect(code).toBe(1);
});

test.each([
  [Infinity, 126],
  [1000, 12],
])(
  'with %d work to spend in vain, a pass that gains nothing makes %d tries',
  async (maxFailedWork, tries) => {
    const replayer = Object.assign(
      unlimitedReplayer(() => false),
      { maxFailedWork },
    );
    const items = Array.from({ length: 64 }, (_, i) => i);
    function* passes() {
      replayer.replays++;
      replayer.work += 1000;
      yield;
    }
    expect(await drive(replayer.fewest(items, passes))).toEqual(items);
    expect(replayer).toMatchObject({ replays: tries, hasGivenUp: maxFailedWork < Infinity });
  },
);
