/** Writes one row as the setup, and another as a service. */
import { createServer } from 'node:http';
import { createConnection } from 'mysql2/promise';

const isSetup = process.argv[2] === 'setup';
const db = await createConnection({ host: 'db-1', user: 'u', password: "it's", database: 'shop' });
await db.execute('CALL put(?)', [isSetup ? 1 : 2]);
await db.end();
if (!isSetup) createServer().listen(80);
