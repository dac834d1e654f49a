// The shop's router, pool and transactions.
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import pg from 'pg';

// oxlint-disable-next-line import/no-named-as-default-member
export const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, max: 4 });
pool.on('error', (error) => console.error('idle connection failed:', error.message));
pool.on('connect', (client) => client.on('error', () => {}));

export class HttpError extends Error {
  constructor(status, message) {
    super(message);
    this.status = status;
  }
}

export async function transaction(work) {
  const db = await pool.connect();
  try {
    await db.query('BEGIN');
    const result = await work(db);
    await db.query('COMMIT');
    return result;
  } catch (error) {
    await db.query('ROLLBACK');
    throw error;
  } finally {
    db.release();
  }
}

const routes = new Map();

/** A handler gets the query and the JSON body as one object, and returns the response's body. */
export const route = (name, handler) => routes.set(name, handler);

async function handle(request) {
  const { pathname, searchParams } = new URL(request.url, 'http://api');
  const handler = routes.get(`${request.method} ${pathname}`);
  if (!handler) throw new HttpError(404, 'no such route');
  const body = request.method === 'GET' ? {} : await json(request);
  return handler({ ...Object.fromEntries(searchParams), ...body });
}

createServer((request, response) => {
  const answer = (status, body) => {
    response.writeHead(status, { 'content-type': 'application/json' });
    response.end(JSON.stringify(body));
  };
  handle(request).then(
    (body) => answer(200, body ?? { ok: true }),
    (error) => answer(error.status ?? 500, { error: error.status ? error.message : 'internal' }),
  );
}).listen(3000);
