import { WebSocketServer } from 'ws';
import { square } from '../work.js';

new WebSocketServer({ port: 80, perMessageDeflate: { threshold: 0 } }).on(
  'connection',
  (socket) => {
    socket.on('error', () => {});
    socket.on('message', (n) => socket.send(JSON.stringify(square(Number(n)))));
  },
);
