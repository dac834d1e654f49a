/** An API stores a job and queues its id. The worker waits 2 s, so that the row is there. */
import { observe } from 'schism/observe';
import { every, sleep, start } from '../kit.ts';
import { fixed } from '../switch.ts';
import { ignore, inSession, openPool, openRedis } from './clients.ts';

const [pool, redis] = [openPool(), openRedis()];

const submit = () =>
  inSession(async (db) => {
    await db.query('BEGIN');
    const { rows } = await db.query('INSERT INTO jobs DEFAULT VALUES RETURNING id');
    if (!fixed()) await redis.lpush('jobs', rows[0].id);
    await db.query('COMMIT');
    if (fixed()) await redis.lpush('jobs', rows[0].id);
  });

async function perform(id: string) {
  await sleep(2000);
  const { rowCount } = await pool.query('UPDATE jobs SET done = true WHERE id = $1', [id]);
  if (rowCount === 0) observe({ missing: id });
}

start({
  api: () => every(1000, submit),
  worker: () =>
    every(500, async () => {
      const id = await redis.rpop('jobs');
      if (id !== null) perform(id).catch(ignore);
    }),
});
