/** TCP as application code sees it, on the loopback address. */
import net, { type AddressInfo, type Server, type Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { nextEvent, pause, type Cases, type Say } from './case.ts';

async function listening(server: Server): Promise<number> {
  server.listen(0, '127.0.0.1');
  await nextEvent(server, 'listening');
  return (server.address() as AddressInfo).port;
}
function follow(say: Say, name: string, socket: Socket): void {
  for (const event of ['connect', 'ready', 'end', 'finish', 'timeout', 'drain']) {
    socket.on(event, () => say(name, event));
  }
  socket.on('data', (data) => say(name, 'data', String(data)));
  socket.on('close', (hadError) => say(name, 'close', hadError));
  socket.on('error', (error: Error & { code?: string }) => say(name, 'error', error.code));
}
const closed = (server: Server) => new Promise((resolve) => server.close(resolve));

export const sockets: Cases = {
  async 'a connection that both sides end'(say) {
    const server = net.createServer((socket) => {
      follow(say, 'server', socket);
      socket.on('data', (data) => socket.end(`<${String(data)}>`));
    });
    const port = await listening(server);
    const client = net.connect(port, '127.0.0.1');
    follow(say, 'client', client);
    client.write('hello');
    await nextEvent(client, 'close');
    await pause(50);
    say(client.bytesRead, client.bytesWritten, client.readyState, client.destroyed);
    await closed(server);
  },
  async 'promises that the last bytes settle come before the end'(say) {
    const server = net.createServer((socket) => socket.end('last'));
    const client = net.connect(await listening(server), '127.0.0.1');
    client.on('data', () => void Promise.resolve().then(() => say('settled', client.readable)));
    client.on('end', () => say('end'));
    await nextEvent(client, 'close');
    await closed(server);
  },
  async 'a client that is destroyed while it connects does not reset the server'(say) {
    const errors: unknown[] = [];
    const server = net.createServer((socket) => socket.resume().on('error', (e) => errors.push(e)));
    const client = net.connect(await listening(server), '127.0.0.1');
    await new Promise((resolve) => process.nextTick(resolve));
    say(client.connecting);
    client.destroy();
    await pause(50);
    say(errors.length);
    await closed(server);
  },
  async 'with allowHalfOpen a connection stays half open'(say) {
    const server = net.createServer({ allowHalfOpen: true }, (socket) => {
      void text(socket).then((all) => {
        say('server has', all, socket.readyState);
        setTimeout(() => socket.end('late answer'), 10);
      });
    });
    const port = await listening(server);
    const client = net.connect({ port, host: '127.0.0.1', allowHalfOpen: true });
    client.end('question');
    say(await text(client));
    await nextEvent(client, 'close');
    await closed(server);
  },
  async 'without allowHalfOpen a FIN closes both directions'(say) {
    const server = net.createServer((socket) => {
      socket.on('end', () => {
        say('server hears the end');
        setTimeout(() => {
          say('writable', socket.writable, socket.destroyed);
          socket.write('too late', (error) => say((error as Error & { code?: string }).code));
        }, 10);
      });
      socket.on('error', (error: Error & { code?: string }) => say('error', error.code));
      socket.resume();
    });
    const port = await listening(server);
    const client = net.connect(port, '127.0.0.1');
    client.resume();
    client.end();
    await nextEvent(client, 'close');
    await pause(50);
    await closed(server);
  },
  async 'a reset is an error on the other side'(say) {
    const server = net.createServer((socket) => {
      follow(say, 'server', socket);
    });
    const port = await listening(server);
    const client = net.connect(port, '127.0.0.1');
    await nextEvent(client, 'connect');
    await pause(20);
    client.resetAndDestroy();
    await nextEvent(client, 'close');
    await pause(50);
    await closed(server);
  },
  async 'a port without a listener refuses connections'(say) {
    const server = net.createServer();
    const port = await listening(server);
    await closed(server);
    const client = net.connect(port, '127.0.0.1');
    const events: string[] = [];
    for (const name of ['lookup', 'connect', 'error', 'close', 'end']) {
      client.on(name, () => events.push(name));
    }
    const error = (await nextEvent(client, 'error')) as Error & Record<string, unknown>;
    await pause(20);
    say(error.message.replace(String(port), 'port'), error['code'], error['syscall']);
    say(error['errno'], error['address'], error['port'] === port, events);
  },
  async 'an idle socket emits timeout, and stays open'(say) {
    const server = net.createServer((socket) => socket.resume());
    const port = await listening(server);
    const client = net.connect(port, '127.0.0.1');
    client.setTimeout(30, () => say('time is over', client.destroyed, client.timeout));
    await nextEvent(client, 'timeout');
    client.destroy();
    await nextEvent(client, 'close');
    await closed(server);
  },
  async 'a reader that does not read makes the writer wait'(say) {
    const big = Buffer.alloc(8_000_000, 'x');
    const server = net.createServer({ pauseOnConnect: true });
    const accepted = nextEvent(server, 'connection') as Promise<Socket>;
    const port = await listening(server);
    const client = net.connect(port, '127.0.0.1');
    client.resume();
    await nextEvent(client, 'connect');
    say(client.write(big));
    await pause(20);
    say('still waits', client.writableNeedDrain);
    const socket = await accepted;
    let size = 0;
    socket.on('data', (data) => {
      size += data.length;
    });
    socket.on('end', () => say('server has', size));
    socket.resume();
    await nextEvent(client, 'drain');
    say('drained', client.writableLength);
    client.end();
    await nextEvent(client, 'close');
    await closed(server);
  },
  async 'a server counts and limits its connections, and closes after the last one'(say) {
    const server = net.createServer((socket) => socket.resume());
    server.maxConnections = 1;
    server.on('drop', () => say('drop'));
    server.on('close', () => say('server close'));
    const port = await listening(server);
    const first = net.connect(port, '127.0.0.1');
    await nextEvent(first, 'connect');
    await pause(20);
    const second = net.connect(port, '127.0.0.1');
    second.on('error', (error: Error & { code?: string }) => say(error.code));
    second.resume();
    await nextEvent(second, 'close');
    server.getConnections((_error, count) => say('connections', count));
    await pause(20);
    server.close(() => say('closed'));
    say(server.listening, server.address());
    await pause(20);
    first.end();
    await pause(50);
  },
  async 'errors of servers'(say) {
    const first = net.createServer();
    const port = await listening(first);
    const second = net.createServer();
    second.listen(port, '127.0.0.1');
    const error = (await nextEvent(second, 'error')) as Error & Record<string, unknown>;
    say(error.message.replace(String(port), 'port'), error['code'], error['syscall']);
    second.close((problem) => say((problem as Error & { code?: string }).code, problem?.message));
    await closed(first);
    try {
      net.connect({ port: 99_999 });
    } catch (problem) {
      say((problem as Error & { code?: string }).code, (problem as Error).message);
    }
    try {
      net.connect({} as never);
    } catch (problem) {
      say((problem as Error & { code?: string }).code, (problem as Error).message);
    }
  },
  async 'a destroyed client ends the server side, and writes fail'(say) {
    const server = net.createServer((socket) => {
      follow(say, 'server', socket);
    });
    const port = await listening(server);
    const client = net.connect(port, '127.0.0.1');
    await nextEvent(client, 'connect');
    client.write('last words');
    client.destroy();
    client.write('x', (error) => say((error as Error & { code?: string }).code));
    client.on('error', () => {});
    await pause(30);
    await closed(server);
  },
};
