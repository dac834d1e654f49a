// Counts its open connections.
import { createServer } from 'node:net';
import { observe } from 'schism/observe';

let guests = 0;
observe({ guests });
createServer((socket) => {
  observe({ guests: ++guests });
  socket.on('error', () => {}).on('close', () => observe({ guests: --guests }));
  socket.resume();
}).listen(7000);
