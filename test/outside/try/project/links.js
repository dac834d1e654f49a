// A key from the environment, a mounted application, and a table that keeps only its last rows.
const express = require('express');
const { body: field, validationResult } = require('express-validator');
const { all, one, migrate, drain } = require('./shared.js');

const api = express().use(express.json());
api.use(({ headers }, response, next) =>
  headers['x-api-key'] === process.env.API_KEY ? next() : response.sendStatus(401),
);
api.post(
  '/shorten',
  field('target').isURL(),
  field('code').isAlphanumeric(),
  async (request, response) => {
    const errors = validationResult(request).array();
    if (errors.length > 0) return response.status(400).json({ errors });
    const insert = 'insert into links (code, target) values ($1, $2) on conflict do nothing';
    const link = await one(`${insert} returning id, code`, request.body.code, request.body.target);
    if (!link) return response.status(409).end();
    await all('delete from links where id < $1', link.id - 12);
    response.status(201).json(link);
  },
);

const app = express().use('/api', api);
app.get('/:code', async ({ params }, response) => {
  const link = await one('select target from links where code = $1', params.code);
  return link ? response.redirect(link.target) : response.sendStatus(404);
});

migrate('create table links (id serial, code text unique, target text)').then(() =>
  drain(app.listen(3000)),
);
