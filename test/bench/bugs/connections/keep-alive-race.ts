/** A client reuses HTTP connections, which a proxy closes after five idle seconds. */
import { Agent, createServer, get } from 'node:http';
import { observe } from 'schism/observe';
import { address, between, sleep, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  proxy() {
    const server = createServer(({ socket }, response) => {
      socket.setTimeout(5000, () => socket.destroy());
      response.end('ok');
    });
    // Like most proxies, it does not announce its timeout in a Keep-Alive header.
    server.keepAliveTimeout = 0;
    server.listen(80);
  },
  async client() {
    const agent = new Agent({ keepAlive: true });
    const fetchPage = (): Promise<string> =>
      new Promise((resolve) => {
        const request = get({ ...address('proxy'), agent }, (response) => {
          response.resume().on('end', () => resolve('ok'));
        });
        request.on('error', ({ message }) => {
          resolve(fixed() && request.reusedSocket ? fetchPage() : message);
        });
      });
    for (;;) {
      await sleep(between(1000, 8000));
      observe({ result: await fetchPage() });
    }
  },
});
