/** Workers that perform parts ahead of a synchronous caller, and the cores that they may use. */
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { freeBetween } from '../../sim/support/threads/free-cores.ts';
import { slow } from '../helpers/slow.ts';

/** In its own process, because a worker that has died is not replaced. */
slow(
  'a worker outlives errors and tasks, and neither its death nor its life ends the caller',
  () => {
    const args = ['--import', './scripts/sources/register.mjs', 'test/threads/troubled-worker.ts'];
    // The bundle does not have the task of this test.
    const env = { ...process.env, SCHISM_TEST_BUNDLE: undefined };
    const ended = spawnSync(process.execPath, args, { env, encoding: 'utf8', timeout: 100_000 });
    expect([ended.stderr, ended.status]).toEqual(['', 0]);
  },
);

const start = { at: 0, cores: 0, idle: 0, process: 0, thread: 0 };
const alone = { usable: 2, ownThreads: 1, isMainThread: true };

test.each([
  ['an idle core', { cores: 2, idle: 80, process: 120 }, alone, 2],
  ['another test file', { cores: 2, idle: 0, process: 100 }, alone, 1],
  ['its own worker', { cores: 2, idle: 0, process: 200 }, { ...alone, ownThreads: 2 }, 2],
  [
    'a worker and another file',
    { cores: 2, idle: 0, process: 133 },
    { ...alone, ownThreads: 2 },
    1,
  ],
  [
    'a file in this process',
    { cores: 2, idle: 0, process: 200 },
    { ...alone, isMainThread: false },
    1,
  ],
  ['a full container on an idle host', { cores: 64, idle: 6200, process: 100 }, alone, 1],
  ['a system that does not tell', { cores: 0, idle: 0, process: 100 }, alone, 0],
])('the free cores with %s', (_, load, situation, free) => {
  expect(freeBetween(start, { at: 100, thread: 100, ...load }, situation)).toBe(free);
});
