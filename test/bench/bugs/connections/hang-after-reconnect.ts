/** A client reconnects and logs in again when its connection closes. */
import { connect, createServer } from 'node:net';
import { observe } from 'schism/observe';
import { address, onLine, sendLine, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  server: () =>
    createServer((socket) =>
      onLine(socket, (line) => sendLine(socket, line === 'hello' ? 'challenge' : 'welcome')),
    ).listen(80),
  client() {
    let isReconnecting = false;
    function open() {
      const socket = connect(address('server'), () => sendLine(socket, 'hello'));
      onLine(socket, (line) => {
        if (line === 'challenge') return void sendLine(socket, 'password');
        isReconnecting = false;
        observe({ ready: true });
      });
      socket.on('close', () => {
        observe({ ready: false });
        if (isReconnecting && !fixed()) return;
        isReconnecting = true;
        setTimeout(open, 250);
      });
    }
    open();
  },
});
