import { drizzle } from 'drizzle-orm/node-postgres';
import { migrate } from 'drizzle-orm/node-postgres/migrator';
import { locked, url } from './locked.js';

const db = drizzle(url);
await locked(() => migrate(db, { migrationsFolder: `${import.meta.dirname}/migrations` }));
const { rows } = await db.execute('SELECT n FROM counter');
if (rows[0].n !== 1) throw new Error(`the migration ran ${rows[0].n} times`);
