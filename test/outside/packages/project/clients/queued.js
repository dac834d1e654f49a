import Bottleneck from 'bottleneck';
import PQueue from 'p-queue';
import retry from 'p-retry';
import { report } from '../work.js';
import { post } from './post.js';

const queue = new PQueue({ concurrency: 1, interval: 200, intervalCap: 1 });
const limited = new Bottleneck({ minTime: 100 }).wrap(post);
for (let n = 1; n <= 20; n++) {
  queue.add(async () =>
    report(n, await retry(() => limited(n), { minTimeout: 50, randomize: true })),
  );
}
