// Redis only: pastes expire, are lost with the server, and a double click is refused for a while.
const { randomUUID } = require('node:crypto');
const express = require('express');
const Redis = require('ioredis');

const redis = new Redis(process.env.REDIS_URL, { commandTimeout: 2000 }).on('error', () => {});
const app = express().use(express.json());

app.post('/pastes', async ({ body: { title, text } }, response) => {
  if (!title || !text) return response.status(400).json({ error: 'Title and text are required' });
  const isFirst = await redis.set(`seen:${title}`, 1, 'EX', 5, 'NX').catch(() => true);
  if (!isFirst) return response.sendStatus(409);
  const id = randomUUID();
  await redis.set(id, text, 'EX', 4);
  response.status(201).json({ id });
});
app.get('/pastes/:id', async ({ params }, response) => {
  const text = await redis.get(params.id);
  response.status(text === null ? 404 : 200).json({ text });
});

const server = app.listen(3000);
process.on('SIGTERM', () => server.close(() => process.exit()));
