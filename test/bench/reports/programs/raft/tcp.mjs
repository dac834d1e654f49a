// Messages as lines on TCP connections.
import { createConnection, createServer } from 'node:net';

export function connect(receive) {
  const sockets = new Map();
  const write = (socket, message) => socket.write(`${JSON.stringify(message)}\n`);

  function read(socket) {
    let rest = '';
    socket.setNoDelay().on('error', () => {});
    return socket.on('data', (chunk) => {
      const lines = (rest + chunk.toString()).split('\n');
      rest = lines.pop();
      for (const line of lines) {
        const reply = receive(JSON.parse(line));
        if (reply) write(socket, reply);
      }
    });
  }

  createServer(read).listen(7000);
  return (to, message) => {
    if (!sockets.has(to)) {
      const socket = read(createConnection(7000, to));
      socket.on('close', () => sockets.delete(to));
      sockets.set(to, socket);
    }
    write(sockets.get(to), message);
  };
}
