import knex from 'knex';
import { locked, url } from './locked.js';

const db = knex({ client: 'pg', connection: url });
const migrationSource = {
  getMigrations: async () => ['users'],
  getMigrationName: (name) => name,
  getMigration: async () => ({ up: (tx) => tx.raw('CREATE TABLE users ()'), down() {} }),
};
await locked(() => db.migrate.latest({ migrationSource }));
