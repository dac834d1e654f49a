/** Listens for clients, and turns what they send into commands. */
import { createServer, type Server as Listening, type Socket } from 'node:net';
import { misused } from '../misuse.ts';
import { AppendOnlyFile } from './append-only-file.ts';
import { commands } from './commands/index.ts';
import { follow } from './commands/replication.ts';
import { receive } from './execution.ts';
import { errorReply } from './reply.ts';
import { ProtocolError, Requests } from './requests.ts';
import { Server } from './server.ts';
import { defaults, type Settings } from './settings.ts';

/** Starts a server; the port tells when it listens. */
export function start(given: Partial<Settings> = {}): Listening {
  const settings = { ...defaults, ...given };
  const server = new Server(settings, commands);
  if (settings.append_only !== 'no') server.listeners.push(new AppendOnlyFile(server));
  if (settings.replica_of !== null) {
    const [host = '', port = ''] = settings.replica_of.split(':');
    follow(server, { host, port: Number(port) });
  }
  const listening = createServer((socket) => serve(server, socket));
  listening.on('close', () => server.stop());
  listening.listen(settings.port);
  return listening;
}

function serve(server: Server, socket: Socket): void {
  const address = `${socket.remoteAddress ?? ''}:${socket.remotePort ?? 0}`;
  const requests = new Requests();
  const client = server.connect(address, {
    write: (text) => socket.write(text, 'latin1'),
    end: () => socket.end(),
  });
  socket.setNoDelay(true);
  socket.on('data', (chunk) => {
    requests.add(chunk);
    try {
      while (!client.closing) {
        const args = requests.next();
        if (args === undefined) break;
        receive(server, client, args);
      }
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      misused(`${address} does not speak Redis: ${error.message}`);
      client.send(errorReply(`ERR Protocol error: ${error.message}`));
      client.close();
    }
    server.flush();
  });
  // A connection that breaks ends like any other.
  socket.on('error', () => {});
  socket.on('close', () => {
    server.disconnect(client);
  });
}
