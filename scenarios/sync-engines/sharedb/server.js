import JsonStream from '@teamwork/websocket-json-stream';
import ShareDB from 'sharedb';
import { WebSocketServer } from 'ws';

const backend = new ShareDB();
const doc = backend.connect().get('notes', 'list');
doc.create({ items: [] }, () => {
  new WebSocketServer({ port: 8080 }).on('connection', (socket) => {
    backend.listen(new JsonStream(socket).on('error', () => {}));
  });
});
