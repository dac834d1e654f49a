/** The scheduler that holds an advisory lock leads. */
import { hostname } from 'node:os';
import { every, retry, sleep, start } from '../kit.ts';
import { fixed } from '../switch.ts';
import { inSession, openPool } from './clients.ts';

start({
  scheduler() {
    const pool = openPool();
    let leads = false;
    void every(1000, () => leads && pool.query('INSERT INTO work VALUES ($1)', [hostname()]));
    return retry(() => {
      if (fixed()) leads = false;
      return inSession(async (db) => {
        for (;;) {
          const { rows } = await db.query('SELECT 1 WHERE pg_try_advisory_lock(1)');
          leads ||= rows.length > 0;
          await sleep(1000);
        }
      });
    });
  },
});
