import { Queue, QueueEvents } from 'bullmq';
import { askAll } from '../work.js';

const connection = { host: 'redis' };
const queue = new Queue('squares', { connection });
const events = new QueueEvents('squares', { connection });
await askAll(async (n) => {
  const job = await queue.add('square', { n }, { jobId: `job-${n}`, delay: 20 });
  return job.waitUntilFinished(events, 400);
});
