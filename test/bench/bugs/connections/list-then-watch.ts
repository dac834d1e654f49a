/** After each connect, a client lists all changes and then watches for new ones. */
import { connect, createServer, type Socket } from 'node:net';
import { observe } from 'schism/observe';
import { address, every, onLine, sendLine, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  server() {
    let revision = 0;
    const watchers = new Set<Socket>();
    void every(2000, () => {
      revision++;
      for (const socket of watchers) sendLine(socket, `change ${revision}`);
    });
    createServer((socket) => {
      socket.on('close', () => watchers.delete(socket));
      onLine(socket, (line) => {
        const [command, since = revision] = line.split(' ');
        if (command === 'list') return void sendLine(socket, `snapshot ${revision}`);
        for (let n = Number(since) + 1; n <= revision; n++) sendLine(socket, `change ${n}`);
        watchers.add(socket);
      });
    }).listen(80);
  },
  client() {
    let known = 0;
    function open() {
      const socket = connect(address('server'), () => sendLine(socket, 'list'));
      onLine(socket, (line) => {
        const [type, revision] = line.split(' ');
        if (type === 'snapshot') sendLine(socket, fixed() ? `watch ${revision}` : 'watch');
        else observe({ expected: known + 1, got: Number(revision) });
        known = Number(revision);
      });
      socket.on('close', () => setTimeout(open, 250));
    }
    open();
  },
});
