// A service that takes every answer of its API for JSON.
import { createServer } from 'node:http';

async function answer(_request, response) {
  const headers = { authorization: `Bearer ${process.env.API_TOKEN}` };
  const reply = await fetch('http://api/', { headers });
  response.end(JSON.stringify(await reply.json()));
}

const server = createServer((request, response) => void answer(request, response)).listen(80);
process.on('SIGTERM', () => server.close());
