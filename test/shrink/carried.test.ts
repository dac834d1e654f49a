/** An entry of a log goes only together with its copies and their replies. */
import { readFileSync } from 'node:fs';
import { assert, expect } from 'vitest';
import { failureIn } from '../../sim/pipeline/index.ts';
import { recordWholeRun } from '../../sim/play/play.ts';
import { shrinkRequestOf } from '../../sim/shrink/request.ts';
import { subject } from '../../sim/load/run/index.ts';
import { shrink } from '../../sim/shrink/steps/index.ts';
import { slow } from '../helpers/slow.ts';

slow('requests that have no part in a violation are removed', async () => {
  const idle = subject(readFileSync('test/shrink/idle-requests.yaml', 'utf8'));
  const kept = recordWholeRun(idle, 'run/3');
  const failure = kept && (await failureIn(kept.trace));
  assert(failure);
  const shrunk = shrink(shrinkRequestOf(failure));
  expect(shrunk).toMatchObject({ before: 80, isMinimal: true });
  // The same elections without any put take 25 events.
  expect(shrunk?.steps.length).toBeLessThanOrEqual(25);
});
