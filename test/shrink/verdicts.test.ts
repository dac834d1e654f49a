/** A shrink that is shared between threads gives the same result as a single thread. */
import { drain } from '../../sim/engine/slices.ts';
import { shrinkSteps } from '../../sim/shrink/steps/shrink.ts';
import { expect, test, vi } from 'vitest';
import { Budget, sharedVerdicts } from '../../sim/shrink/loop/index.ts';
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

test('a candidate that was tried ahead of time is not counted after the budget is spent', () => {
  const table = sharedVerdicts();
  const slots = new Verdicts(table).reserve(3, 0);
  for (const slot of [0, 1, 2]) slots?.publish(slot, { replays: 1, work: 10 });
  const budget = new Budget({ budget: 5, interrupted: () => false, verdicts: new Verdicts(table) });
  // As in a timed shrink, the probe itself sees that the budget is spent.
  function* skip(): Generator<void, null> {
    yield;
    return null;
  }
  for (const [, attempt] of budget.queued([0, 1, 2], skip)) drain(attempt());
  expect(budget).toMatchObject({ replays: 1, work: 10 });
});
