// What the services have in common: a pool that recovers, accounts, and a graceful shutdown.
const { Pool } = require('pg');

const timeouts = { connectionTimeoutMillis: 3000, query_timeout: 3000 };
const pool = new Pool({ connectionString: process.env.DATABASE_URL, ...timeouts });
pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));

const all = async (sql, ...values) => (await pool.query(sql, values)).rows;
const one = async (sql, ...values) => (await all(sql, ...values))[0];

const USERS = `create table if not exists users (
  id serial primary key, email text unique not null, name text, password text not null,
  token text not null default md5(random()::text));`;

module.exports = {
  all,
  one,
  migrate: (sql) => pool.query(USERS + sql.replaceAll('create table', '$& if not exists')),
  signUp: (email, password, name) =>
    one(
      'insert into users (email, password, name) values ($1, $2, $3) on conflict do nothing ' +
        'returning id, email, name, token',
      email,
      password,
      name,
    ),
  logIn: (email, password) =>
    one('select id, name, token from users where email = $1 and password = $2', email, password),
  userOf: (token) => one('select id, name from users where token = $1', token ?? ''),
  drain: (server) => process.on('SIGTERM', () => server.close(() => process.exit())),
};
