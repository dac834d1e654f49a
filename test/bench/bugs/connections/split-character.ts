/** A server collects the body of a request as text, chunk by chunk. */
import { createServer } from 'node:http';
import { observe } from 'schism/observe';
import { call, every, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  server() {
    createServer((request, response) => {
      let body = '';
      if (fixed()) request.setEncoding('utf8');
      request.on('data', (chunk: Buffer | string) => (body += chunk.toString()));
      request.on('end', () => {
        observe({ name: (JSON.parse(body) as { name: string }).name });
        response.end('null');
      });
    }).listen(80);
  },
  client: () => every(500, () => call('server/rename', { name: 'Zoë' })),
});
