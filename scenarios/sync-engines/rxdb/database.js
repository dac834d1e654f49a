import { randomUUID } from 'node:crypto';
import { createRxDatabase } from 'rxdb';
import { getRxStorageMemory } from 'rxdb/plugins/storage-memory';

const properties = { id: { type: 'string', maxLength: 20 } };
const schema = { version: 0, primaryKey: 'id', type: 'object', properties, required: ['id'] };

export async function createDatabase() {
  const options = { name: `db-${randomUUID()}`, storage: getRxStorageMemory() };
  const database = await createRxDatabase({ ...options, multiInstance: false });
  await database.addCollections({ notes: { schema } });
  return database;
}
