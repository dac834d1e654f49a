import { once } from 'node:events';
import WebSocket from 'ws';
import { askAll } from '../work.js';

let socket;
await askAll(async (n) => {
  const signal = AbortSignal.timeout(400);
  try {
    if (socket?.readyState !== WebSocket.OPEN) {
      socket = new WebSocket('ws://server').on('error', () => {});
      await once(socket, 'open', { signal });
    }
    socket.send(n);
    return JSON.parse((await once(socket, 'message', { signal }))[0]);
  } catch (error) {
    socket.terminate();
    throw error;
  }
});
