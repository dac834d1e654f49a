// A TCP proxy on loopback, with which repeat.js breaks the connections of replicas.
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

/** A reset discards the bytes that the client has not read by then. */
const READ_MS = 200;

class Link {
  /** Called before bytes of the client are passed on. */
  onRequest = () => {};
  /** Called before bytes of the server are passed on. If it returns a promise, they wait for it. */
  onReply = () => {};
  #client;
  #server;
  #isSilent = false;

  constructor(client, port) {
    this.#client = client;
    this.#server = connect(port, '127.0.0.1');
    void this.#forward(client, this.#server, (bytes) => this.onRequest(bytes));
    void this.#forward(this.#server, client, (bytes) => this.onReply(bytes));
  }

  async #forward(from, to, before) {
    try {
      for await (const bytes of from) {
        await before(bytes);
        if (!this.#isSilent) to.write(bytes);
      }
      if (!this.#isSilent) to.end();
    } catch {
      if (!this.#isSilent) this.break();
    }
  }

  /** From now on, neither end learns anything of the other. */
  silence() {
    this.#isSilent = true;
  }

  /** Lets the client read these last bytes, and then breaks. */
  async breakAfter(bytes) {
    this.#client.write(bytes);
    await sleep(READ_MS);
    this.break();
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
