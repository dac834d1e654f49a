import { createWsServer } from 'tinybase/synchronizers/synchronizer-ws-server';
import { WebSocketServer } from 'ws';

createWsServer(new WebSocketServer({ port: Number(process.env.PORT ?? 8080) }));
