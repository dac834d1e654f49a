/** A worker learns of new jobs through LISTEN, and looks for older ones when it starts. */
import { every, retry, sleep, start } from '../kit.ts';
import { fixed } from '../switch.ts';
import { inSession, openPool } from './clients.ts';

const pool = openPool();
const ADD = `WITH job AS (INSERT INTO jobs DEFAULT VALUES RETURNING id)
  SELECT pg_notify('jobs', id::text) FROM job`;
const finish = (id?: string) => pool.query('UPDATE jobs SET done = true WHERE id = $1', [id]);

start({
  producer: () => every(700, (round) => round <= 8 && pool.query(ADD)),
  worker() {
    let hasScanned = false;
    return retry(() =>
      inSession(async (db) => {
        db.on('notification', ({ payload }) => void retry(() => finish(payload)));
        await db.query('LISTEN jobs');
        if (fixed() || !hasScanned) await db.query('UPDATE jobs SET done = true');
        hasScanned = true;
        for (;;) await sleep(2000).then(() => db.query('SELECT 1'));
      }),
    );
  },
});
