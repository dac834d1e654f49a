/** A hook of Vitest has another timeout than its test. */
import { beforeEach, expect, test, vi } from 'vitest';
import { runnerTimeout, type RunnerTimeout } from '../../sim/support/io/running-test.ts';

vi.setConfig({ hookTimeout: 55_000 });

let inHook: RunnerTimeout | null = null;
beforeEach(() => {
  inHook = runnerTimeout({});
});

test('each is read in its place', { timeout: 77_000 }, () => {
  expect([inHook?.ms, runnerTimeout({})?.ms]).toEqual([55_000, 77_000]);
});
