/** For ../aim.ts: an API that reads once and writes twice before it answers. */
import { createServer } from 'node:http';
import { start } from '../kit.ts';

start({
  db() {
    const written = new Set<string | undefined>();
    createServer(({ method, url }, response) => {
      if (method === 'PUT') written.add(url);
      response.writeHead(written.has(url) ? 200 : 404).end();
    }).listen(80);
  },
  api() {
    const handle = async (url = '') => {
      for (const method of ['GET', 'PUT', 'PUT']) await fetch(`http://db${url}`, { method });
    };
    createServer(({ url }, response) => void handle(url).then(() => response.end())).listen(80);
  },
});
