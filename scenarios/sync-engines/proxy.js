// A TCP proxy on loopback, with which repeat.js breaks the connections of replicas.
import { once } from 'node:events';
import { connect, createServer } from 'node:net';

class Link {
  /** Called before bytes of the server are passed on. */
  onReply = () => {};
  #client;
  #server;

  constructor(client, port) {
    this.#client = client;
    this.#server = connect(port, '127.0.0.1');
    client.pipe(this.#server);
    this.#server.on('data', (bytes) => {
      this.onReply(bytes);
      client.write(bytes);
    });
    for (const socket of [client, this.#server]) socket.on('error', () => this.break());
  }

  break() {
    if (!this.#client.destroyed) this.#client.resetAndDestroy();
    this.#server.destroy();
  }
}

export async function startProxy(port, serverPort) {
  const proxy = { links: [], onLink: () => {} };
  const listener = createServer((client) => {
    const link = new Link(client, serverPort);
    proxy.links.push(link);
    proxy.onLink(link);
  });
  await once(listener.listen(port, '127.0.0.1'), 'listening');
  return proxy;
}
