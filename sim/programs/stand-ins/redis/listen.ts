/** Accepts connections, and turns their bytes into commands. */
import { createServer, type Server as Listening, type Socket } from 'node:net';
import { misused } from '../misuse.ts';
import { receive } from './execution.ts';
import { errorReply } from './reply.ts';
import { ProtocolError, Requests } from './requests.ts';
import type { Server } from './server.ts';

/** The default of `tcp-keepalive`. */
const KEEP_ALIVE_MS = 300_000;

export function listen(server: Server): Listening {
  const listening = createServer((socket) => serve(server, socket));
  listening.on('close', () => server.stop());
  return listening.listen(server.settings.port);
}

function serve(server: Server, socket: Socket): void {
  // Node listens on IPv6 where it can, and Redis prints IPv4 addresses plainly.
  const host = (socket.remoteAddress ?? '').replace(/^::ffff:/, '');
  const address = `${host}:${socket.remotePort ?? 0}`;
  const requests = new Requests();
  const client = server.connect(address, {
    write: (text) => socket.write(text, 'latin1'),
    end: () => socket.end(),
  });
  socket.setNoDelay(true);
  socket.setKeepAlive(true, KEEP_ALIVE_MS);
  socket.on('data', (chunk: Buffer) => {
    if (client.closing) return;
    client.activeAt = server.now();
    requests.add(chunk);
    try {
      for (let args = requests.next(); args !== undefined; args = requests.next()) {
        receive(server, client, args);
        if (client.closing) break;
      }
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      misused(`${address} sent an invalid Redis request: ${error.message}`);
      client.send(errorReply(`ERR Protocol error: ${error.message}`));
      server.drop(client);
    }
    server.flush();
  });
  // A close follows every error.
  socket.on('error', () => {});
  socket.on('end', () => server.disconnect(client));
  socket.on('close', () => server.disconnect(client));
}
