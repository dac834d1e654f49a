/** Gives out numbers over HTTP. It reads and writes a counter in MariaDB, in one transaction. */
import { createServer } from 'node:http';
import { createPool, type RowDataPacket } from 'mysql2/promise';
import { observe } from 'schism/observe';

const pool = createPool({
  host: 'db',
  user: 'app',
  password: 'secret',
  database: 'app',
  // A power cut of the server closes no connection. By default, the first probe takes two hours.
  keepAliveInitialDelay: 5000,
});
const booked: number[] = [];

async function book(): Promise<number> {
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
}

createServer(async (_request, response) => {
  const number = await book().catch(() => null);
  if (number !== null) booked.push(number);
  observe({ booked });
  response.writeHead(number === null ? 503 : 201).end(String(number));
}).listen(3000);
