import { randomUUID } from 'node:crypto';
import { InMemorySyncStorage, TLSocketRoom } from '@tldraw/sync-core';
import { WebSocketServer } from 'ws';
import { schema } from './schema.js';

const snapshot = { documentClock: 0, documents: [], schema: schema.serialize() };
const room = new TLSocketRoom({ schema, storage: new InMemorySyncStorage({ snapshot }) });
new WebSocketServer({ port: Number(process.env.PORT ?? 8080) }).on('connection', (socket) => {
  room.handleSocketConnect({ sessionId: randomUUID(), socket });
});
