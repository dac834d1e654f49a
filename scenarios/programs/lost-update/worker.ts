/** Sells a ticket now and then. With LOCK='FOR UPDATE' it is correct. */
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { observe } from 'schism/observe';

const pool = new pg.Pool({ host: 'db', user: 'shop' }).on('error', () => {});
pool.on('connect', (client) => client.on('error', () => {}));

async function sell(): Promise<number> {
  const db = await pool.connect();
  try {
    await db.query('BEGIN');
    const read = `SELECT sold FROM tickets ${process.env['LOCK'] ?? ''}`;
    const { rows } = await db.query<{ sold: number }>(read);
    const ticket = (rows[0]?.sold ?? 0) + 1;
    await db.query('UPDATE tickets SET sold = $1', [ticket]);
    await db.query('COMMIT');
    db.release();
    return ticket;
  } catch (error) {
    db.release(true);
    throw error;
  }
}

const tickets: number[] = [];
for (let customer = 0; customer < 3; customer++) {
  await sleep(Math.random() * 500);
  try {
    tickets.push(await sell());
    observe({ tickets });
  } catch (error) {
    console.log(`no sale: ${(error as Error).message}`);
  }
}
