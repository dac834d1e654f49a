/** Logs in, and writes a document in a transaction. */
import { createServer } from 'node:http';
import { MongoClient } from 'mongodb';

const client = new MongoClient('mongodb://u:p@db/app?authSource=admin&replicaSet=one');
const words = client.db().collection<{ _id: number; word: string }>('t');
await client.withSession((session) =>
  session.withTransaction(() => words.insertOne({ _id: 1, word: 'ä' }, { session })),
);
createServer().listen(80);
