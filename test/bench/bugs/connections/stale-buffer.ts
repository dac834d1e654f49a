/** A client parses records that a server streams in two chunks. */
import { connect, createServer } from 'node:net';
import { observe } from 'schism/observe';
import { address, between, sendLine, sleep, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  server: () =>
    createServer((socket) => {
      async function sendRecord() {
        socket.write('price=');
        await sleep(3);
        sendLine(socket, between(90, 110));
      }
      const timer = setInterval(() => void sendRecord(), 1000);
      socket.on('error', () => {}).on('close', () => clearInterval(timer));
    }).listen(80),
  client() {
    let buffer = '';
    function open() {
      if (fixed()) buffer = '';
      const socket = connect(address('server'));
      socket.on('data', (chunk) => {
        const records = (buffer + chunk.toString()).split('\n');
        buffer = records.pop() ?? '';
        for (const record of records) observe({ record });
      });
      socket.on('error', () => {}).on('close', () => setTimeout(open, 100));
    }
    open();
  },
});
