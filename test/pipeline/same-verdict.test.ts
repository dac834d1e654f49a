/** The same faults give the same verdict at every entry point, also after a fix. The seed is 1. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { run, timed, World } from '../../sim/engine/index.ts';
import { catalogue, movedDraft } from '../../sim/load/registry/index.ts';
import { draftOf, openScenario, subject, type Subject } from '../../sim/load/run/index.ts';
import { withUsualRun } from '../../sim/pipeline/ending/usual-run.ts';
import { recheck, Regressions, withTimeline } from '../../sim/pipeline/index.ts';
import { regressionText } from '../../sim/pipeline/recheck/file.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { judgeTimeline } from '../helpers/timeline.ts';

const folder = temporaryFolder();
// Its test data lasts until 20 s. After a restart it leads again late, and may pay twice before.
writeFileSync(
  join(folder, 'app.mjs'),
  `import fs from 'node:fs';
  import { nowMs, observe } from 'schism/observe';
  const isRestart = fs.existsSync('/tmp/lease');
  fs.writeFileSync('/tmp/lease', '');
  observe({ leads: !isRestart, stock: 1, paid: 1 });
  setTimeout(() => observe({ stock: 0 }), 20_000 - nowMs());
  if (isRestart) setTimeout(() => observe({ leads: true }), process.env.BACK_MS);
  if (isRestart) setTimeout(() => observe({ paid: 2 }), process.env.PAYS_MS);
  setInterval(() => {}, 5000);`,
);
writeFileSync(
  join(folder, 'rules.mjs'),
  `export const always = {
    stock: ({ app }) => app.every((one) => one.stock !== 0),
    once: ({ app }) => app.every((one) => one.paid !== 2),
  };
  export const eventually = { leads: ({ app }) => app.some((one) => one.leads) };`,
);

const NEVER = 1e9;
const cases = fc.record({
  stated: fc.constantFrom({}, { duration: '10s' }, { duration: '10s', recovery_time: '40s' }),
  code: fc.constantFrom(
    [3000, NEVER],
    [25_000, NEVER],
    [NEVER, NEVER],
    [25_000, 14_000],
    [0, 3000],
  ),
  killMs: fc.integer({ min: 100, max: 3000 }),
  // As a shrink or a wait has left the run, before the code was changed.
  savedMs: fc.constantFrom(4500, 10_000, 95_000),
});

async function testOf(stated: object, [backMs, paysMs]: readonly number[]): Promise<Subject> {
  const env = { BACK_MS: String(backMs), PAYS_MS: String(paysMs) };
  const rules = './rules.mjs';
  const programs = { app: { run: './app.mjs', env } };
  const fields = { programs, always: rules, eventually: rules, allowed_faults: ['kill'] };
  const text = JSON.stringify({ ...fields, machine: 'mild', ...stated });
  const opened = await openScenario(text, join(folder, 'test.yaml'), catalogue);
  if (!opened.ok) throw new Error(opened.problems[0]?.message);
  return opened.open;
}

async function byCommand(saved: Subject, ...flags: string[]): Promise<string> {
  const file = join(folder, 'saved.yaml');
  writeFileSync(file, movedDraft(draftOf(saved), '.', folder).text);
  const { verdict } = JSON.parse((await cli(['run', file, '--json', '--no-trace', ...flags])).out);
  // The other entry points only name a violation, and do not say that the test data has run out.
  const isOutOfData = verdict.reasons.every(({ code }: never) => code === 'check-ended-early');
  return verdict.failures[0]?.invariant ?? (isOutOfData ? 'passed' : verdict.outcome);
}

slow('a search, run, --runs, a regression file and the check of a fix agree', async () => {
  const seen = new Set<string>();
  const law = fc.asyncProperty(cases, async ({ stated, code, killMs, savedMs }) => {
    const written = await testOf(stated, code);
    const fault = { kind: 'kill', nodes: ['app'] } as const;
    const faults = [{ atUs: 1000 * killMs, forUs: 100_000, fault }];
    const searched = (await judgeTimeline(written, faults)).found?.violation.invariant;
    const timeline = { faults, durationUs: 1000 * savedMs };
    const saved = withTimeline(withUsualRun(written), '1', timeline) as Subject;
    const search = { runs: 1, testRuns: 10 };
    const past = { subject: saved, seed: '1', invariant: 'always/once', search };
    const kept = mkdtempSync(join(folder, 'kept-'));
    writeFileSync(join(kept, 'a.regression'), regressionText(past, '', written));
    const [ofFile] = await new Regressions(kept, written, () => {}).trySaved();
    const verdicts = [
      await byCommand(saved),
      await byCommand(saved, '--runs', '1', '--jobs', '1'),
      ofFile?.violation.invariant ?? 'passed',
      (await recheck({ ...past, invariant: searched ?? past.invariant })).failure?.violation
        .invariant ?? 'passed',
    ];
    seen.add(searched ?? 'passed');
    expect(verdicts).toEqual(Array(4).fill(searched ?? 'passed'));
  });
  await fc.assert(law, { seed: 1, numRuns: 12, endOnFailure: true });
  expect(seen).toEqual(new Set(['passed', 'always/once', 'eventually/leads']));
});

test("a world's time never falls, whatever limits its runs have", () => {
  const raft = subject({ protocol: 'raft', cluster_config: { nodes: 3 } });
  const property = fc.property(fc.array(fc.nat(300_000), { minLength: 2 }), (limits) => {
    const world = new World(raft.prepare('1').world, timed);
    const times = limits.map((untilUs) => run(world, { untilUs, maxEvents: Infinity }).virtualUs);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
  });
  fc.assert(property, { seed: 1, numRuns: 10 });
});
