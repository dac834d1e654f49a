import { Worker } from 'bullmq';
import { square } from '../work.js';

const options = {
  connection: { host: 'redis' },
  lockDuration: 1000,
  stalledInterval: 1000,
  drainDelay: 1,
};
new Worker('squares', async ({ data }) => square(data.n), options).on('error', console.error);
