/** Takes numbers from a counter in MongoDB. `W` is its write concern. */
import { setTimeout as sleep } from 'node:timers/promises';
import { MongoClient } from 'mongodb';
import { observe } from 'schism/observe';

const options = `w=${process.env['W']}&heartbeatFrequencyMS=500&socketTimeoutMS=1000`;
const client = new MongoClient(`mongodb://db-1,db-2,db-3/app?${options}`);
const counters = client.db().collection<{ _id: string; last: number }>('counters');
const booked: number[] = [];

async function book(): Promise<void> {
  const how = { upsert: true, returnDocument: 'after' } as const;
  const counter = await counters.findOneAndUpdate({ _id: 'number' }, { $inc: { last: 1 } }, how);
  if (counter !== null) booked.push(counter.last);
  observe({ booked });
}

for (;;) {
  await book().catch(() => {});
  await sleep(400);
}
