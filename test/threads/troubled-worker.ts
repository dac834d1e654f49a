/** A process whose workers throw, cannot load a task, die and hang. It must end by itself. */
import assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import { Ahead } from '../../sim/support/threads/index.ts';
import { task, type Troubles } from './squares.ts';

/** The first parts with a result, once there are `count` of them. */
async function answered(troubles: Troubles, count: number): Promise<number[]> {
  const ahead = new Ahead(task, troubles);
  ahead.employ(1);
  while (ahead['ready'].size < count) await setTimeout(10, ahead.resultOf(0));
  const indexes = Array.from({ length: 20 }, (_, index) => index);
  return indexes.filter((index) => ahead.resultOf(index)?.square === index * index);
}

const unloadable = new Ahead(task, { workerCannotOpen: true });
unloadable.employ(1);
assert.deepEqual(await answered({ throwsAt: 17 }, 3), [16, 18, 19]);
assert(unloadable.isClosed);
assert.deepEqual(await answered({ workerExitsAt: 18 }, 2), [16, 17]);
assert.equal(Ahead.keptWorkers, 1);

const hanging = new Ahead(task, { workerHangs: 'working' });
hanging.employ(2);
assert.equal(hanging.resultOf(16), undefined);
