import pg from 'pg';

export const url = 'postgres://app@db/app';

/** With FIXED set, one process migrates at a time. The lock ends with its connection. */
export async function locked(migrate) {
  if (process.env.FIXED !== 'yes') return migrate();
  const client = new pg.Client(url);
  await client.connect();
  await client.query('SELECT pg_advisory_lock(1)');
  return migrate().finally(() => client.end());
}
