/** A transfer is two rows of a ledger. Each statement has a timeout in the client. */
import { every, start } from '../kit.ts';
import { fixed } from '../switch.ts';
import { ignore, openPool } from './clients.ts';

const pool = openPool();

async function transfer() {
  const db = await pool.connect();
  try {
    await db.query('BEGIN');
    await db.query('INSERT INTO ledger VALUES (-5)');
    await db.query('INSERT INTO ledger VALUES (5)');
    await db.query('COMMIT');
    db.release();
  } catch {
    await db.query('ROLLBACK').catch(ignore);
    db.release(fixed());
  }
}

start({ bank: () => every(500, transfer) });
