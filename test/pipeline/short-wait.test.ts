/** A shrink may give its candidates a short wait, but its result must fail with the whole one. */
import { expect, test } from 'vitest';
import type { Failure } from '../../sim/play/run.ts';
import type { Replayer } from '../../sim/shrink/timed/replayer.ts';
import { confirm } from '../../sim/shrink/timed/short-wait.ts';
import type { Timed } from '../../sim/shrink/timed/timeline.ts';
import { drain } from '../../sim/search/index.ts';

test('a result that recovers in the whole wait is dropped', () => {
  const slowToRecover = {
    *fails({ shortWaitUs }: Failure) {
      yield;
      return shortWaitUs === undefined ? null : {};
    },
  } as Replayer;
  const result = { failure: { shortWaitUs: 2_000_000 } } as Timed;
  expect(drain(confirm(result, slowToRecover, slowToRecover))).toBeNull();
});
