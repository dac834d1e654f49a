import { createServer } from 'node:http';
import { Repo } from '@automerge/automerge-repo';
import { WebSocketServerAdapter } from '@automerge/automerge-repo-network-websocket';
import { WebSocketServer } from 'ws';

const server = createServer((_request, response) => response.end(handle.url));
const network = [new WebSocketServerAdapter(new WebSocketServer({ server }))];
const handle = new Repo({ network, sharePolicy: async () => false }).create({ items: [] });
server.listen(process.env.PORT ?? 8080);
