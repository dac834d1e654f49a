import { randomUUID } from 'node:crypto';
import { PouchDB } from './database.js';

export default function open(host) {
  const notes = new PouchDB(randomUUID(), { adapter: 'memory' });
  const sync = notes.sync(`http://${host}:8080/notes`, { live: true, retry: true });
  sync.on('error', console.error).catch(console.error);
  return {
    add: ({ element }) => notes.put({ _id: element }),
    remove: async ({ element }) => notes.remove(await notes.get(element)),
    read: async () => (await notes.allDocs()).rows.map(({ id }) => id),
  };
}
