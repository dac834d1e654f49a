/** At each start a service takes a lock, migrates, and releases the lock. */
import type pg from 'pg';
import { every, retry, serve, start } from '../kit.ts';
import { fixed } from '../switch.ts';
import { inSession, openPool } from './clients.ts';

async function migrate(db: pg.Client) {
  if (fixed()) await db.query(`SET idle_in_transaction_session_timeout = '5s'; BEGIN`);
  const { rowCount } = await db.query('UPDATE migration SET locked = true WHERE NOT locked');
  if (rowCount === 0) throw new Error('another migration is running');
  await db.query('UPDATE migration SET version = 1 WHERE version < 1');
  await db.query('UPDATE migration SET locked = false');
  if (fixed()) await db.query('COMMIT');
}

start({
  async api() {
    await retry(() => inSession(migrate));
    serve({});
    const pool = openPool();
    await every(1000, () => pool.query('INSERT INTO work DEFAULT VALUES'));
  },
});
