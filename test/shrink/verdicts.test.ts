/** A shrink that is shared between threads gives the same result as a single thread. */
import { drain } from '../../sim/engine/slices.ts';
import { shrinkSteps } from '../../sim/shrink/steps/shrink.ts';
import { expect, test, vi } from 'vitest';
import { sharedVerdicts } from '../../sim/shrink/loop/index.ts';
import { shrink } from '../../sim/shrink/steps/index.ts';
import { Session } from '../../sim/shrink/steps/session.ts';
import { Verdicts } from '../../sim/shrink/loop/verdicts.ts';
import { violatingRun } from './runs.ts';
import { slow } from '../helpers/slow.ts';

const request = violatingRun('stale-vote-reply', { from: 1 });
const alone = shrink(request);

const sharing = (table: Int32Array, given = request) =>
  drain(shrinkSteps(given, new Verdicts(table)));

slow('a thread that comes second skips most candidates, and counts them all the same', () => {
  const table = sharedVerdicts();
  expect(sharing(table)).toEqual(alone);
  const perform = vi.spyOn(Session.prototype, 'perform');
  expect(sharing(table)).toEqual(alone);
  expect(perform.mock.calls.length).toBeLessThan((alone?.replays ?? 0) / 4);
  perform.mockRestore();
  const short = { ...request, budget: (alone?.events ?? 0) / 2 };
  expect(sharing(table, short)).toEqual(shrink(short));
});

test('candidates that other threads take and never finish change nothing', () => {
  const table = sharedVerdicts();
  const others = new Verdicts(table).reserve(10_000, 0);
  for (let slot = 0; slot < 10_000; slot += 3) others?.take(slot);
  expect(sharing(table)).toEqual(alone);
});

test('a thread whose runs differ changes nothing', () => {
  const table = sharedVerdicts();
  sharing(table, violatingRun('stale-vote-reply', { from: 100 }));
  expect(sharing(table)).toEqual(alone);
});

test('a table that runs full changes nothing', () => {
  expect(sharing(new Int32Array(100))).toEqual(alone);
});
