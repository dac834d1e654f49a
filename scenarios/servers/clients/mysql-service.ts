/** Reads and writes a counter in MariaDB, in one transaction. */
import { createPool, type RowDataPacket } from 'mysql2/promise';
import { serveNumbers } from './numbers.ts';

const pool = createPool({ host: 'db', user: 'app', password: 'secret', database: 'app' });

serveNumbers(async () => {
  const db = await pool.getConnection();
  try {
    await db.beginTransaction();
    const [[row]] = await db.query<RowDataPacket[]>('SELECT last FROM counter');
    const number = Number(row?.['last']) + 1;
    await db.query('UPDATE counter SET last = ?', [number]);
    await db.commit();
    return number;
  } catch (error) {
    await db.rollback();
    throw error;
  } finally {
    db.release();
  }
});
