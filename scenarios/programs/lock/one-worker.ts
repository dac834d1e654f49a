/** The same lock as a test with random faults. This is the example in docs/gallery.md. */
import { simulate } from 'schism';
import { redis } from 'schism/stand-ins';

export const oneWorker = () =>
  simulate({
    programs: {
      redis: { run: redis(), count: 3 },
      worker: { run: './worker.ts', count: 2, env: { REDIS: 'redis-1,redis-2,redis-3' } },
    },
    faults: ['kill', 'break'],
    always: { 'one holder': ({ worker }) => worker.filter(({ holding }) => holding).length <= 1 },
    seed: 6,
  });
