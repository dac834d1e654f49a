/** A shrink that is shared between threads gives the same result as a single thread. */
import { expect, test, vi } from 'vitest';
import { sharedVerdicts, shrink } from '../../sim/shrink/steps/index.ts';
import { Session } from '../../sim/shrink/steps/session.ts';
import { Verdicts } from '../../sim/shrink/steps/verdicts.ts';
import { violatingRun } from './runs.ts';
import { slow } from '../helpers/slow.ts';

const request = violatingRun('stale-vote-reply', { from: 1 });
const alone = shrink(request);

slow('a thread that comes second skips most candidates, and counts them all the same', () => {
  const verdicts = sharedVerdicts();
  expect(shrink({ ...request, verdicts })).toEqual(alone);
  const perform = vi.spyOn(Session.prototype, 'perform');
  expect(shrink({ ...request, verdicts })).toEqual(alone);
  expect(perform.mock.calls.length).toBeLessThan((alone?.replays ?? 0) / 4);
  perform.mockRestore();
  const short = { ...request, budget: (alone?.events ?? 0) / 2 };
  expect(shrink({ ...short, verdicts })).toEqual(shrink(short));
});

test('candidates that other threads take and never finish change nothing', () => {
  const verdicts = sharedVerdicts();
  const others = new Verdicts(verdicts);
  for (let slot = 0; slot < 10_000; slot += 3) others.take(slot, slot + 1);
  expect(shrink({ ...request, verdicts })).toEqual(alone);
});

test('a table that runs full changes nothing', () => {
  expect(shrink({ ...request, verdicts: new Int32Array(100) })).toEqual(alone);
});
