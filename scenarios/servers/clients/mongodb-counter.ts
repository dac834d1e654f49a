/** Takes numbers from a counter in MongoDB, atomically. `W` is its write concern. */
import { MongoClient } from 'mongodb';
import { observe } from 'schism/observe';

const timeouts = 'heartbeatFrequencyMS=500&socketTimeoutMS=1000&serverSelectionTimeoutMS=1000';
const client = new MongoClient(`mongodb://db-1,db-2,db-3/app?w=${process.env['W']}&${timeouts}`);
const counters = client.db().collection<{ _id: string; last: number }>('counters');
const booked: number[] = [];

async function book(): Promise<void> {
  const how = { upsert: true, returnDocument: 'after' } as const;
  const counter = await counters.findOneAndUpdate({ _id: 'number' }, { $inc: { last: 1 } }, how);
  booked.push(Number(counter?.last));
  observe({ booked });
}

setInterval(() => void book().catch(() => {}), 500);
