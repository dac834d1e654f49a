import { ServerConnection, ServerNode } from '@logux/core';
import { WebSocketServer } from 'ws';
import { createLog } from './log.js';

const log = createLog('server');
new WebSocketServer({ port: Number(process.env.PORT ?? 8080) }).on('connection', (socket) => {
  new ServerNode(log.nodeId, log, new ServerConnection(socket)).catch(() => {});
});
