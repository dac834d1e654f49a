/** Parts of a task on real threads: their order, their errors, and when workers start. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { defaultJobs, inOrder } from '../../sim/support/threads/index.ts';
import { Pool } from '../../sim/support/threads/pool.ts';
import { Refused, task, type Troubles } from './squares.ts';
import { slow } from '../helpers/slow.ts';

// The bundle does not have the task of these tests.
beforeEach(() => void vi.stubEnv('SCHISM_TEST_BUNDLE', undefined));
afterEach(() => void vi.restoreAllMocks().unstubAllEnvs());

async function squares(troubles: Troubles, threads: number) {
  const seen = { values: [] as number[], threads: new Set<number>(), deaths: [] as string[] };
  const onDeath = (why: string, index: number | null) => seen.deaths.push(`${index}: ${why}`);
  const options = { count: 5, jobs: { threads, isLazy: false }, onDeath };
  try {
    for await (const { square, thread } of inOrder(task, troubles, options)) {
      seen.values.push(square);
      seen.threads.add(thread);
    }
    return { ...seen, error: null };
  } catch (error) {
    return { ...seen, error };
  }
}

const all = [0, 1, 4, 9, 16];

slow('results come in their order, although three threads have computed them', async () => {
  const { values, threads, deaths } = await squares({}, 3);
  expect([values, threads.size, deaths]).toEqual([all, 3, []]);
});

slow.each([1, 3])('the error of part %i keeps its class and waits for its turn', async (part) => {
  const { values, error } = await squares({ throwsAt: part }, 2);
  expect(values).toEqual(all.slice(0, part));
  expect(error).toBeInstanceOf(Refused);
});

slow.each([
  [{ workerExitsAt: 1 }, '1: it exited with code 0'],
  [{ workerCannotOpen: true }, '1: not in a worker'],
])('a worker that dies is reported and loses nothing: %o', async (troubles, death) => {
  expect(await squares(troubles, 2)).toMatchObject({ values: all, deaths: [death] });
});

test.each(['loading', 'working'] as const)(
  'when the work is over, the results after the part of a worker that hangs while %s are kept',
  async (workerHangs) => {
    const performed: number[] = [];
    const perform = (index: number) => {
      performed.push(index);
      return { square: index * index, thread: 0 };
    };
    const isOver = () => performed.includes(4);
    const options = { count: Infinity, jobs: { threads: 2, isLazy: false }, perform, isOver };
    const values: number[] = [];
    for await (const { square } of inOrder(task, { workerHangs }, options)) values.push(square);
    expect(values).toEqual(all);
    expect(performed).toEqual([0, 2, 3, 4, 1]);
  },
);

test.each([
  [25, 100, 0],
  [50, 100, 2],
  [500, 100, 7],
  [2, 60_000, 1],
])('%i parts of %i ms start %i of 7 workers', async (count, partMs, workers) => {
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => now);
  const start = vi.spyOn(Pool.prototype, 'start').mockReturnValue();
  vi.spyOn(Pool.prototype, 'size', 'get').mockImplementation(() => start.mock.calls.length);
  const perform = (_index: number, tick: () => void) => {
    now += partMs;
    tick();
    return { square: 0, thread: 0 };
  };
  for await (const _ of inOrder(task, {}, { count, perform, jobs: { threads: 8, isLazy: true } }));
  expect(start).toHaveBeenCalledTimes(workers);
});

test('inside a test runner there is one thread by default', () => {
  const runners = [process.env, { JEST_WORKER_ID: '1' }, { NODE_TEST_CONTEXT: 'child' }];
  expect(runners.map((env) => defaultJobs(env).threads)).toEqual([1, 1, 1]);
});
