/** A subscriber connects again after the errors that its author has seen. */
import { connect, createServer } from 'node:net';
import { observe } from 'schism/observe';
import { address, onLine, sendLine, start } from '../kit.ts';
import { fixed } from '../switch.ts';

const known = new Set(['ECONNREFUSED', 'ECONNRESET']);

start({
  feed: () =>
    createServer((socket) =>
      sendLine(
        socket.on('error', () => {}),
        'hello',
      ),
    ).listen(80),
  client: function open() {
    let mayRetry = false;
    const socket = connect(address('feed'));
    socket.on('error', ({ code = '' }: NodeJS.ErrnoException) => (mayRetry = known.has(code)));
    onLine(socket, () => {
      mayRetry = true;
      observe({ subscribed: true });
    });
    socket.on('close', () => {
      observe({ subscribed: false });
      if (fixed() || mayRetry) setTimeout(open, 200);
    });
  },
});
