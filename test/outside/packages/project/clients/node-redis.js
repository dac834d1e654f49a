import { createClient } from 'redis';
import { askAll } from '../work.js';

const redis = await createClient({ url: 'redis://redis' })
  .on('error', () => {})
  .connect();
await askAll(async (n) => {
  await redis.publish('questions', String(n));
  const answer = await redis.blPop(`answer:${n}`, 0.4);
  if (answer === null) throw new Error('no answer');
  return JSON.parse(answer.element);
});
