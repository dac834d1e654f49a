import { replicateWithWebsocketServer } from 'rxdb/plugins/replication-websocket';
import { createDatabase } from './database.js';

export default async function open(host) {
  const database = await createDatabase();
  const { notes } = database;
  const options = { collection: notes, replicationIdentifier: 'notes', live: true };
  const replication = await replicateWithWebsocketServer({ ...options, url: `ws://${host}:8080` });
  return {
    add: ({ element }) => notes.insert({ id: element }),
    remove: ({ element }) => notes.bulkRemove([element]),
    read: async () => (await notes.find().exec()).map(({ id }) => id),
    saved: () => replication.awaitInSync(),
    close: () => database.close(),
  };
}
