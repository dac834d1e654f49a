/** An API counts its connections against a limit, and reconnects when one is lost. */
import { connect, createServer } from 'node:net';
import { observe } from 'schism/observe';
import { address, onLine, sendLine, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  db: () => createServer((socket) => onLine(socket, (line) => sendLine(socket, line))).listen(80),
  api() {
    let free = 25;
    const open = () => {
      const socket = connect(address('db'));
      const writes = setInterval(() => sendLine(socket, 'write'), 200);
      observe({ free: --free });
      onLine(socket, () => {});
      socket.on('close', (hadError) => {
        clearInterval(writes);
        if (fixed() || !hadError) free++;
        setTimeout(open, 100);
      });
    };
    open();
  },
});
