/** A client listens to a price feed and reconnects when the connection closes. */
import { connect, createServer } from 'node:net';
import { observe } from 'schism/observe';
import { address, between, onLine, sendLine, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  feed: () =>
    createServer((socket) => {
      const timer = setInterval(() => sendLine(socket, between(90, 110)), 250);
      socket.on('error', () => {}).on('close', () => clearInterval(timer));
    }).listen(80),
  client() {
    const stale = setTimeout(() => observe({ receiving: false }), 500);
    function open() {
      const socket = connect(address('feed'));
      if (fixed()) socket.setTimeout(750, () => socket.destroy());
      onLine(socket, () => {
        observe({ receiving: true });
        stale.refresh();
      });
      socket.on('close', () => setTimeout(open, 100));
    }
    open();
  },
});
