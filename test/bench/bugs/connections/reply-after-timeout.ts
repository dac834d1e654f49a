/** A client sends one request at a time over a shared connection. */
import { connect, createServer } from 'node:net';
import { observe } from 'schism/observe';
import { address, every, onLine, sendLine, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  server: () =>
    createServer((socket) =>
      onLine(socket, (user) => sendLine(socket, `profile of ${user}`)),
    ).listen(80),
  client() {
    let waiting: ((reply: string | null) => void) | undefined;
    function open() {
      const opened = connect(address('server'));
      onLine(opened, (reply) => waiting?.(reply));
      return opened;
    }
    let socket = open();
    void every(500, async (user) => {
      if (socket.destroyed) socket = open();
      sendLine(socket, user);
      const reply = await new Promise<string | null>((resolve) => {
        waiting = resolve;
        setTimeout(resolve, 1000, null);
      });
      if (reply !== null) observe({ asked: `profile of ${user}`, reply });
      else if (fixed()) socket.destroy();
    });
  },
});
