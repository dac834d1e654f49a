/** A server built on the liferaft package, which leaves the transport to its users. */
import { connect, createServer, type Socket } from 'node:net';
import { hostname } from 'node:os';
import { createInterface } from 'node:readline';
import Raft from '@markwylde/liferaft';
import { observe } from 'schism/observe';

class Server extends Raft {
  socket: Socket | null = null;

  write(packet: object) {
    this.socket ??= connect(4000, this.address)
      .on('error', () => {})
      .on('close', () => (this.socket = null));
    this.socket.write(`${JSON.stringify(packet)}\n`);
  }
}

const raft = new Server(hostname());
raft.on('error', () => {});
raft.on('state change', () => observe({ leads: raft.state === Raft.LEADER, term: raft.term }));
for (const name of (process.env['SERVERS'] ?? '').split(',')) raft.join(name);

createServer((socket) => {
  // readline emits the socket's errors again.
  const lines = createInterface({ input: socket }).on('error', () => {});
  socket.on('error', () => {});
  lines.on('line', (line) => {
    const packet = JSON.parse(line);
    raft.emit('data', packet, async (answer: unknown) => {
      if (answer !== undefined) raft.message(packet.address, await answer);
    });
  });
}).listen(4000);
