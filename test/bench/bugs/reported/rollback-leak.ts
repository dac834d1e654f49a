/** A worker makes transactions on a pool of ten connections. */
import { every, start } from '../kit.ts';
import { fixed } from '../switch.ts';
import { ignore, openPool } from './clients.ts';

const pool = openPool();

async function work() {
  const db = await pool.connect();
  try {
    await db.query('BEGIN');
    await db.query('INSERT INTO work DEFAULT VALUES');
    await db.query('COMMIT');
    db.release();
  } catch {
    const rollback = db.query('ROLLBACK');
    await (fixed() ? rollback.catch(ignore) : rollback);
    db.release(true);
  }
}

start({ worker: () => every(500, work) });
