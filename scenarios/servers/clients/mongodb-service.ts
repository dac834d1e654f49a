/** Increments a counter in MongoDB atomically. `W` is its write concern. */
import { MongoClient } from 'mongodb';
import { serveNumbers } from './numbers.ts';

const options = `w=${process.env['W']}&heartbeatFrequencyMS=500&socketTimeoutMS=1000`;
const client = new MongoClient(`mongodb://db-1,db-2,db-3/app?${options}`);
const counters = client.db().collection<{ _id: string; last: number }>('counters');

serveNumbers(async () => {
  const how = { upsert: true, returnDocument: 'after' } as const;
  const counter = await counters.findOneAndUpdate({ _id: 'number' }, { $inc: { last: 1 } }, how);
  return Number(counter?.last);
});
