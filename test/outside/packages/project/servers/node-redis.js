import { createClient } from 'redis';
import { square } from '../work.js';

const redis = await createClient({ url: 'redis://redis' })
  .on('error', () => {})
  .connect();
const listener = await redis
  .duplicate()
  .on('error', () => {})
  .connect();
await listener.subscribe('questions', (n) =>
  redis
    .multi()
    .rPush(`answer:${n}`, JSON.stringify(square(n)))
    .expire(`answer:${n}`, 60)
    .exec(),
);
