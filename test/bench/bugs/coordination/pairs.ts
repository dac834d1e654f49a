/** Bugs in leases, locks, elections and schedules. */
import { redis } from 'schism/stand-ins';
import { isUnique, numberAt, pairsIn } from '../pair.ts';

const pair = pairsIn('coordination');
const leases = { run: 'lease-server.ts' };

export const coordination = [
  pair({
    name: 'lease-without-fencing',
    cause: 'A worker is paused until its lease has expired, and the storage accepts its write.',
    programs: { leases, storage: {}, worker: { count: 2 } },
    faults: { pause: ['worker'] },
    always: {
      'no increment is lost': ({ storage }) =>
        storage.every(({ value, writes }) => value === writes),
    },
  }),
  pair({
    name: 'stale-leader',
    cause: 'A leader that cannot reach the lease server never steps down.',
    programs: { leases, node: { count: 2 } },
    faults: { partition: true },
    always: {
      'at most one leader': ({ node }) => node.filter(({ leading }) => leading).length <= 1,
    },
  }),
  pair({
    name: 'wall-clock-expiry',
    cause: 'A partitioned leader times its lease by the wall clock, which is set back.',
    programs: { leases, node: { count: 2 } },
    faults: { partition: true, clock: ['node'] },
    always: {
      'at most one leader': ({ node }) => node.filter(({ leading }) => leading).length <= 1,
    },
  }),
  pair({
    name: 'setnx-then-expire',
    cause: 'A worker is killed between SETNX and PEXPIRE, so the lock never expires.',
    programs: { redis: { run: redis() }, worker: { count: 2 } },
    faults: { kill: ['worker'] },
    eventually: { 'a worker gets the lock': ({ worker }) => worker.some(({ gotLock }) => gotLock) },
  }),
  pair({
    name: 'unlock-race',
    cause: 'The lock expires between the check of its owner and its deletion.',
    programs: { redis: { run: redis() }, worker: { count: 2 } },
    faults: { pause: ['worker'] },
    always: {
      'a worker releases only its own lock': ({ worker }) =>
        worker.every(({ id, released = id }) => released === id),
    },
  }),
  pair({
    name: 'vote-not-persisted',
    cause: 'A node forgets its vote when it restarts, and votes again in the same term.',
    programs: { node: { count: 3 } },
    faults: { kill: true, partition: true },
    always: { 'one leader per term': ({ node }) => isUnique(node, 'led') },
  }),
  pair({
    name: 'cron-missed',
    cause: 'The job runs only if a tick falls in second 0, and a pause covers that second.',
    programs: { scheduler: {} },
    faults: { pause: true },
    always: {
      'no minute is skipped': ({ scheduler }) => !(numberAt(scheduler, 'minutesSinceLastJob') > 1),
    },
    duration: '4m',
  }),
  pair({
    name: 'cron-twice',
    cause: 'The clock is set back during the sleep, so the same minute is scheduled again.',
    programs: { scheduler: {} },
    faults: { clock: true },
    always: { 'each minute is billed once': ({ scheduler }) => isUnique(scheduler, 'billed') },
    duration: '4m',
  }),
];
