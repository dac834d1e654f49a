// The service of the guide, with the three bugs that the guide finds and fixes.
import express from 'express';
import { pool } from './db.js';

const app = express().use(express.json(), express.urlencoded());

app.get('/health', (request, response) => response.send('ok'));

app.get('/users', async (request, response) => {
  response.json((await pool.query('select * from users order by id')).rows);
});

app.post('/users', async (request, response) => {
  const { email } = request.body;
  const known = await pool.query('select 1 from users where email = $1', [email]);
  if (known.rowCount > 0) return response.sendStatus(409);
  await pool.query('insert into users (email) values ($1)', [email]);
  response.sendStatus(201);
});

app.listen(3000);
