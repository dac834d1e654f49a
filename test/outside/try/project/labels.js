// On MongoDB or MySQL. It listens before it has its unique index, as services with an ORM do.
const express = require('express');

function onMongodb(url) {
  const labels = new (require('mongodb').MongoClient)(url).db().collection('labels');
  labels.createIndex({ name: 1 }, { unique: true });
  return {
    add: (id, name) => labels.insertOne({ id, name }),
    find: (id) => labels.findOne({ id }),
  };
}

function onMysql(url) {
  const pool = require('mysql2/promise').createPool(url);
  pool.query('create table if not exists labels (id char(36), name varchar(99) unique)');
  return {
    add: (id, name) => pool.execute('insert into `labels` values (?, ?)', [id, name]),
    find: async (id) => (await pool.query('select * from labels where id = ?', [id]))[0][0],
  };
}

const url = process.env.DATABASE_URL ?? 'mysql://root@localhost/app';
const store = url.startsWith('mongodb') ? onMongodb(url) : onMysql(url);
const app = express().use(express.json());
app.post('/labels/addLabel', async (request, response) => {
  const id = crypto.randomUUID();
  await store.add(id, request.body.name);
  response.status(201).json({ id });
});
app.get('/labels/:id', async (request, response) => {
  const label = await store.find(request.params.id);
  response.status(label ? 200 : 404).json(label);
});
app.use((error, _request, response, _next) =>
  response.sendStatus(/duplicate/i.test(error) ? 409 : 500),
);
app.listen(3000);
