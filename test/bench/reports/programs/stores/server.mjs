// A store as a server with a log file. Its clients speak HTTP.
import { appendFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { hostname } from 'node:os';
import { connect } from '../raft/transports.mjs';
import { Store } from './store.mjs';

const TIMEOUT_MS = 300;
const id = hostname();
const peers = ['db-1', 'db-2', 'db-3'].filter((name) => name !== id);
const send = connect((message) => {
  appendFileSync('server.log', `handling ${message.type}\n`);
  store.receive(message.from, message);
});
const store = new Store(id, peers, (to, message) => send(to, { ...message, from: id }));

createServer(({ url }, response) => {
  const [key, value] = url.split('/').slice(2).map(Number);
  const timer = setTimeout(() => response.writeHead(503).end(), TIMEOUT_MS);
  store.request({ key, value }, (result) => {
    clearTimeout(timer);
    if (!response.writableEnded) response.end(JSON.stringify(result));
  });
}).listen(8080);
