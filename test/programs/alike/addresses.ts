/** Addresses and options of net, dgram and dns, on the loopback address. */
import dgram from 'node:dgram';
import dns from 'node:dns';
import http from 'node:http';
import net, { type AddressInfo, type Socket } from 'node:net';
import { nextEvent, pause, type Cases } from './case.ts';

const codeOf = (error: unknown) => (error as { code?: string } | null | undefined)?.code;
const portOf = (server: { address(): unknown }) => (server.address() as AddressInfo).port;

function thrown(call: () => unknown): string | undefined {
  try {
    call();
  } catch (error) {
    return codeOf(error);
  }
  return 'nothing';
}

async function listening(server: net.Server, host = '127.0.0.1'): Promise<number> {
  await nextEvent(server.listen(0, host), 'listening');
  return portOf(server);
}

export const addresses: Cases = {
  async 'a server is reached only at its address'(say) {
    const server = net.createServer((socket) => {
      say(socket.localAddress, socket.remoteAddress, socket.remoteFamily);
      socket.end();
    });
    const port = await listening(server, '127.0.0.2');
    say({ ...(server.address() as AddressInfo), port: 0 });
    say(codeOf(await nextEvent(net.connect(port, '127.0.0.1'), 'error')));
    await nextEvent(net.connect(port, '127.0.0.2').resume(), 'close');
    const beside = net.createServer();
    await nextEvent(beside.listen(port, '127.0.0.3'), 'listening');
    say(thrown(() => beside.listen(port)));
    beside.close();
    server.close();
  },
  async 'every write calls its callback'(say) {
    for (const how of ['destroyed', 'refused', 'destroyed early']) {
      const accepted: Socket[] = [];
      const server = net.createServer({ pauseOnConnect: true }, (one) => accepted.push(one));
      const port = await listening(server);
      if (how === 'refused') await nextEvent(server.close(), 'close');
      const client = net.connect(port, '127.0.0.1').on('error', () => {});
      client.write(Buffer.alloc(12_000_000), (error) => say(how, 'first', codeOf(error)));
      client.write('x', (error) => say(how, 'second', codeOf(error)));
      if (how !== 'destroyed early') await pause(50);
      client.destroy();
      await pause(20);
      for (const one of accepted) one.destroy();
      server.close();
    }
  },
  async 'onread, lookup and signal have their effect'(say) {
    const stop = new AbortController();
    const server = net.createServer((socket) => socket.end('hello'));
    await nextEvent(
      server.listen({ port: 0, host: '127.0.0.1', signal: stop.signal }),
      'listening',
    );
    const client = net.connect({
      port: portOf(server),
      host: 'localhost',
      family: 4,
      lookup(host, _options, found) {
        say('looks up', host);
        setImmediate(found, null, '127.0.0.1', 4);
      },
      onread: {
        buffer: Buffer.alloc(2),
        callback(length, buffer) {
          say(String(buffer.subarray(0, length)));
          return true;
        },
      },
    });
    await nextEvent(client, 'close');
    stop.abort();
    say(server.listening);
  },
  async 'servers and sockets can be extended'(say) {
    class Own extends http.Server {
      override close(): this {
        say('own close');
        return super.close();
      }
    }
    const server = new Own();
    const client = Object.create(net.Socket.prototype) as Socket;
    Reflect.apply(net.Socket, client, []);
    client.connect(await listening(server), '127.0.0.1').write('GET');
    client.write(' /');
    say(server instanceof net.Server, client.bytesWritten);
    await nextEvent(client, 'connect');
    say(client.destroy().address());
    server.close();
  },
  async 'a socket uses the replacement of dns.lookup'(say) {
    const { lookup } = dns;
    const own = (host: string, _options: object, found: (error: Error) => void) =>
      found(new Error(host));
    Object.assign(dns, { lookup: own });
    const client = net.connect(1, 'localhost');
    Object.assign(dns, { lookup });
    say(((await nextEvent(client, 'error')) as Error).message);
  },
  'invalid options of net, dgram and dns'(say) {
    const socket = dgram.createSocket('udp4');
    const calls = [
      () => net.createServer().listen({ port: true }),
      () => net.createServer({ highWaterMark: 'a' as never }),
      () => net.connect({ port: 1, hints: 12_345 }),
      () => socket.setBroadcast(true),
      () => socket.setRecvBufferSize(-1),
      () => socket.connect(1, 1 as never),
      () => dns.lookup('localhost', { all: 1 as never }, () => {}),
      () => dns.resolve('localhost', 'X', () => {}),
      () => new dns.Resolver({ tries: 0 }),
    ];
    say(...calls.map(thrown));
    socket.close();
  },
  async 'a path without a socket'(say) {
    say(((await nextEvent(net.connect('/tmp/no-such.sock'), 'error')) as Error).message);
  },
  async 'datagram sockets'(say) {
    const [server, client] = [dgram.createSocket('udp4'), dgram.createSocket('udp4')];
    say(
      thrown(() => client.address()),
      thrown(() => client.remoteAddress()),
    );
    await nextEvent(server.bind(0, '127.0.0.1'), 'listening');
    say(
      server.address().address,
      thrown(() => server.bind()),
    );
    client.connect(portOf(server), '127.0.0.1');
    await nextEvent(client, 'connect');
    client.send(Buffer.from('hello'), 1, 3);
    say(String(await nextEvent(server, 'message')));
    say(codeOf(await new Promise((done) => client.send(Buffer.alloc(70_000), done))));
    say(thrown(() => client.send('x', 0, 1, 1, '127.0.0.1')));
    client.disconnect();
    say(
      thrown(() => client.send('x', 0)),
      thrown(() => client.send(7 as never, 1)),
    );
    client.close();
    server.close();
    say(
      thrown(() => client.close()),
      thrown(() => dgram.createSocket('udp5' as never)),
    );
  },
  async 'lookups without a name server'(say) {
    say(JSON.stringify(await dns.promises.lookup('localhost', 4)));
    say(JSON.stringify(await dns.promises.lookup('::1', { all: true })));
    say(thrown(() => dns.lookup('localhost', 5, () => {})));
    say(thrown(() => dns.lookupService('nowhere', 80, () => {})));
    say(thrown(() => dns.setDefaultResultOrder('none' as never)));
  },
};
