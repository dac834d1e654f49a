// The server behind app.mjs. It prints its made-up token.
import { createServer } from 'node:http';

console.log(`the token is ${process.env.API_TOKEN}`);
const server = createServer((_request, response) => response.end('{}')).listen(80);
process.on('SIGTERM', () => server.close());
