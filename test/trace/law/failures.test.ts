/** The law of traces, for failures: each is saved, and every command can use its trace. */
import { writeFileSync } from 'node:fs';
import { assert, expect, test } from 'vitest';
import { catalogue } from '../../../sim/load/registry/index.ts';
import { openAsWritten } from '../../../sim/load/run/index.ts';
import { failureOf, recordFailure, searchOf } from '../../../sim/pipeline/index.ts';
import { minimize } from '../../../sim/shrink/minimize.ts';
import type { ShrunkFailure } from '../../../sim/shrink/stages.ts';
import { recordAsPlayed } from '../../../sim/pipeline/save/as-played.ts';
import { answer } from '../../../sim/report/viewer/fork/fork.ts';
import { explore } from '../../../sim/search/index.ts';
import { temporaryFolder } from '../../cli/harness.ts';
import { amount } from '../../helpers/amount.ts';
import { isSampled } from '../../helpers/sample.ts';
import { slow } from '../../helpers/slow.ts';
import { expectUsable, savedFailure, SCENARIO, withSubject } from './commands.ts';
import { costlySubjects, otherSubjects, quickSubjects } from './subjects.ts';

const root = temporaryFolder();
const seeds = amount([1], [1, 2, 3, 4, 5, 6, 7]);
/** Some stalls of the soak have 200,000 events. */
const limit = { timeout: amount(120_000, 900_000) };

/** Most failures get a scenario, so this saves one as if it had none. */
async function expectUsableAsPlayed(run: ShrunkFailure, path: string): Promise<void> {
  const kept = recordAsPlayed(run);
  assert(kept !== null, 'the run is recorded as it was played');
  expect(kept).toMatchObject({ hasSchedule: false, trace: { header: { asPlayed: true } } });
  writeFileSync(path, kept.bytes);
  await expectUsable(path);
  const { header, start, events, footer } = kept.trace;
  if (header.protocol === 'programs') return;
  const whole = {
    before: [],
    after: [...events],
    end: footer ?? undefined,
  };
  const request = { type: 'fork', header, start, ...whole, edits: [], onward: 'follow' } as const;
  expect(answer(request, header.engine, run.failure.subject.catalogue)).toMatchObject({
    violation: { invariant: footer?.violation?.invariant },
  });
}

slow('if the shrunk steps do not fail, the whole run is saved (seed 1)', async () => {
  const { scenario } = otherSubjects['a Raft that elects two leaders'] ?? {};
  const opened = await openAsWritten(JSON.stringify(scenario), SCENARIO, catalogue);
  assert(opened.ok);
  const { found } = explore(searchOf(opened.open, { seed: '1' }), { runs: 5000 });
  assert(found !== null);
  const { failure, shrunk } = await minimize(failureOf(opened.open, found), { budget: 2000 });
  assert(shrunk !== null);
  const kept = recordFailure({ failure, shrunk: { ...shrunk, steps: [] } });
  expect(kept?.trace.footer?.violation?.invariant).toBe(failure.violation.invariant);
});

const subjects = { ...quickSubjects, ...otherSubjects, ...amount({}, costlySubjects) };

for (const [row, [name, wrong]] of Object.entries(subjects).entries()) {
  const check = name in quickSubjects ? test : slow;

  check.each(seeds)(`${name}: the saved trace is usable (seed %i)`, limit, (seed) =>
    withSubject(wrong, root, async () => expectUsable(await savedFailure(seed))),
  );

  if (!isSampled(3, row)) continue;

  slow.each(seeds)(`${name}: the run as it was played is usable (seed %i)`, limit, (seed) =>
    withSubject(wrong, root, async () => {
      const opened = await openAsWritten(JSON.stringify(wrong.scenario), SCENARIO, catalogue);
      assert(opened.ok);
      const { found } = explore(searchOf(opened.open, { seed: String(seed) }), { runs: 5000 });
      assert(found !== null);
      const failure = failureOf(opened.open, found);
      await expectUsableAsPlayed({ failure, shrunk: null }, 'found.msgpack');
      await expectUsableAsPlayed(await minimize(failure, { budget: 100_000 }), 'shrunk.msgpack');
    }),
  );
}
