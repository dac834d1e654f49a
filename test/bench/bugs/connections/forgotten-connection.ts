/** A client keeps one connection, and relies on keep-alive to find out when it is dead. */
import { connect, createServer } from 'node:net';
import { observe } from 'schism/observe';
import { address, onLine, sendLine, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  server: () => createServer((socket) => onLine(socket, (id) => sendLine(socket, id))).listen(80),
  client() {
    let answeredAt = 0;
    setInterval(() => observe({ served: performance.now() - answeredAt < 2000 }), 500);
    (function open() {
      const socket = connect(address('server'), () => sendLine(socket, 1));
      socket.setKeepAlive(true, 1000);
      if (fixed()) socket.setTimeout(1000, () => socket.destroy());
      onLine(socket, (id) => {
        answeredAt = performance.now();
        setTimeout(() => sendLine(socket, Number(id) + 1), 300);
      });
      socket.on('close', () => setTimeout(open, 100));
    })();
  },
});
