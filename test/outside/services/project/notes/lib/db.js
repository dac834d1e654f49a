import pg from 'pg';

const options = {
  connectionString: process.env.DATABASE_URL,
  connectionTimeoutMillis: 5000,
  query_timeout: 5000,
};
let connection;

export async function query(sql, values) {
  connection ??= new pg.Client(options).on('error', console.error).connect();
  return (await (await connection).query(sql, values)).rows;
}
