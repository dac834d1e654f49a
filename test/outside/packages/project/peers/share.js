// Client and server edit one document: the client writes questions into it, the server answers.
import { createServer } from 'node:http';
import { hostname } from 'node:os';
import { buffer } from 'node:stream/consumers';
import { askAll, square } from '../work.js';

export async function share({ save, merge, read, write }) {
  if (hostname() === 'server') {
    createServer(async (request, response) => {
      const theirs = await buffer(request).catch(() => null);
      if (theirs !== null) merge(theirs);
      const n = read('question');
      write(`answer ${n}`, square(n));
      response.end(save());
    }).listen(80);
    return;
  }
  await askAll(async (n) => {
    write('question', n);
    const signal = AbortSignal.timeout(400);
    const response = await fetch('http://server', { method: 'POST', body: save(), signal });
    merge(new Uint8Array(await response.arrayBuffer()));
    return read(`answer ${n}`);
  });
}
