/** HTTP, fetch and web sockets on the loopback address. */
import http, { type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { nextEvent, pause, type Cases } from './case.ts';

type Listener = (request: IncomingMessage, response: ServerResponse) => void;
async function serve(listener: Listener): Promise<[Server, number]> {
  const server = http.createServer(listener);
  server.listen(0, '127.0.0.1');
  await nextEvent(server, 'listening');
  return [server, (server.address() as AddressInfo).port];
}
async function stop(server: Server): Promise<void> {
  const done = new Promise((resolve) => server.close(resolve));
  server.closeAllConnections();
  await done;
}

export const clients: Cases = {
  async 'a request with a body, and its headers'(say) {
    const [server, port] = await serve((request, response) => {
      void text(request).then((body) => {
        const { host: _host, ...headers } = request.headers;
        response.setHeader('X-One', ['a', 'b']);
        response.writeHead(201, 'Made', { 'content-type': 'text/plain' });
        response.end(JSON.stringify([request.method, request.url, headers, body]));
      });
    });
    const request = http.request({ port, host: '127.0.0.1', method: 'POST', path: '/x?y=1' });
    request.setHeader('X-Two', 'c');
    request.write('first ');
    request.end('second');
    const response = (await nextEvent(request, 'response')) as IncomingMessage;
    const { date, ...headers } = response.headers;
    say(response.statusCode, response.statusMessage, headers, typeof date);
    say(await text(response));
    await stop(server);
  },
  async 'an agent keeps its connections'(say) {
    const ports = new Set<number | undefined>();
    const [server, port] = await serve((request, response) => {
      ports.add(request.socket.remotePort);
      response.end('ok');
    });
    const agent = new http.Agent({ keepAlive: true, maxSockets: 1 });
    const get = () =>
      new Promise<string>((resolve, reject) => {
        http
          .get({ port, host: '127.0.0.1', agent }, (response) => void text(response).then(resolve))
          .on('error', reject);
      });
    say(await Promise.all([get(), get(), get()]), ports.size);
    await pause(5);
    say(Object.values(agent.freeSockets).length, Object.values(agent.sockets).length);
    agent.destroy();
    await stop(server);
  },
  async 'a truncated response'(say) {
    const [server, port] = await serve((request, response) => {
      if (request.url === '/none') request.socket.destroy();
      else {
        response.writeHead(200, { 'content-length': 10 });
        response.write('half');
        setTimeout(() => response.destroy(), 5);
      }
    });
    const lost = http.get({ port, host: '127.0.0.1', path: '/none' });
    const error = (await nextEvent(lost, 'error')) as Error & { code?: string };
    say(error.code, error.message);
    const half = http.get({ port, host: '127.0.0.1', path: '/half' });
    const response = (await nextEvent(half, 'response')) as IncomingMessage;
    await text(response).catch((problem: Error & { code?: string }) =>
      say(problem.code, problem.message, response.complete),
    );
    await stop(server);
  },
  async 'time-outs of clients and servers'(say) {
    const [server, port] = await serve((_request, response) => {
      setTimeout(() => response.end('late'), 60);
    });
    const request = http.get({ port, host: '127.0.0.1', timeout: 20 });
    await nextEvent(request, 'timeout');
    say('waited too long', request.destroyed);
    request.destroy();
    const error = (await nextEvent(request, 'error')) as Error & { code?: string };
    say(error.code, error.message);
    await fetch(`http://127.0.0.1:${port}`, { signal: AbortSignal.timeout(20) }).catch(
      (error: Error) => say(error.name, error.message),
    );
    await stop(server);
  },
  async 'fetch with all kinds of bodies'(say) {
    const [server, port] = await serve((request, response) => {
      void text(request).then((body) => {
        const type = request.headers['content-type']?.split(';')[0];
        if (request.url === '/old') response.writeHead(302, { location: '/new' });
        response.end(`${request.method} ${request.url} ${type} ${body.length}`);
      });
    });
    const base = `http://127.0.0.1:${port}`;
    const form = new FormData();
    form.set('a', 'b');
    form.set('file', new Blob(['text']), 'name.txt');
    const bodies = ['text', new URLSearchParams({ a: 'b' }), new Uint8Array(3), new Blob(['ab'])];
    for (const body of bodies) {
      say(await (await fetch(`${base}/`, { method: 'POST', body })).text());
    }
    const formed = await fetch(base, { method: 'PUT', body: form });
    say((await formed.text()).split(' ').slice(0, 3));
    const stream = new ReadableStream({
      start(controller) {
        controller.enqueue(new TextEncoder().encode('streamed'));
        controller.close();
      },
    });
    const how = { method: 'POST', body: stream, duplex: 'half' } as RequestInit;
    say(await (await fetch(base, how)).text());
    const moved = await fetch(`${base}/old`);
    say(moved.redirected, moved.url === `${base}/new`, moved.ok, await moved.text());
    await stop(server);
  },
  async 'requests and responses can be read after cloning'(say) {
    const request = new Request('http://a/', { method: 'POST', body: 'body' });
    say(await request.clone().text(), await request.text(), request.bodyUsed);
    await request.text().catch((error: Error) => say(error.name));
    const response = new Response('{"a":1}', { status: 202, headers: { b: 'c' } });
    const copy = response.clone();
    say(await response.json(), await copy.text(), copy.status, [...copy.headers]);
    say(Response.json({ a: 1 }).headers.get('content-type'), Response.error().type);
    const form = await new Response(new URLSearchParams({ a: '1' })).formData();
    say(form.get('a'));
  },
  async 'fetch reports why it failed'(say) {
    const [server, port] = await serve(() => {});
    await stop(server);
    await fetch(`http://127.0.0.1:${port}`).catch((error: Error) => {
      say(error.name, error.message, (error.cause as { code?: string }).code);
    });
    await fetch('nonsense').catch((error: Error) => say(error.name, error.message));
  },
  async 'a connection is upgraded'(say) {
    const [server, port] = await serve(() => {});
    server.on('upgrade', (_request, socket) => {
      socket.write('HTTP/1.1 101 Switching\r\nUpgrade: echo\r\nConnection: Upgrade\r\n\r\n');
      socket.pipe(socket);
    });
    const headers = { Connection: 'Upgrade', Upgrade: 'echo' };
    const request = http.get({ port, host: '127.0.0.1', headers });
    await new Promise<void>((resolve) => {
      request.on('upgrade', (response, socket) => {
        say(response.statusCode, response.headers.upgrade);
        socket.on('data', (data: Buffer) => {
          say(String(data));
          socket.destroy();
          resolve();
        });
        socket.write('echo');
      });
    });
    await stop(server);
  },
  async 'a server rejects a malformed request itself'(say) {
    const [server, port] = await serve((_request, response) => response.end());
    const { connect } = await import('node:net');
    const socket = connect(port, '127.0.0.1');
    socket.end('NONSENSE\r\n\r\n');
    say((await text(socket)).split('\r\n')[0]);
    await stop(server);
  },
  async 'headersTimeout and requestTimeout end slow requests, and no others'(say) {
    const limits = { headersTimeout: 400, requestTimeout: 800, connectionsCheckingInterval: 50 };
    const server = http.createServer(limits, (request, response) => {
      const answerMs = request.url === '/slow-answer' ? 1000 : 0;
      request.resume().on('end', () => setTimeout(() => response.end(), answerMs));
    });
    await nextEvent(server.listen(0, '127.0.0.1'), 'listening');
    const { connect } = await import('node:net');
    const statuses = async (first: string, later = '') => {
      const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
      socket.write(first);
      if (later !== '') setTimeout(() => socket.write(later), 1000);
      return (await text(socket)).match(/HTTP\/1.1 \d+/g);
    };
    const start = (path: string) => `POST ${path} HTTP/1.1\r\nHost: x\r\n`;
    const close = 'Connection: close\r\n\r\n';
    const all = [
      statuses(''),
      statuses(start('/')),
      statuses(`${start('/')}Content-Length: 9\r\n\r\nhalf`),
      statuses(start('/slow-answer') + close),
      statuses(`${start('/')}\r\n`, start('/') + close),
      statuses(`${start('/')}\r\n`, start('/')),
    ];
    say(await Promise.all(all));
    await stop(server);
  },
  async 'HEAD and 204 responses have no body'(say) {
    const [server, port] = await serve((request, response) => {
      response.statusCode = request.method === 'HEAD' ? 200 : 204;
      response.setHeader('content-length', 0);
      response.end();
    });
    for (const method of ['HEAD', 'DELETE']) {
      const response = await fetch(`http://127.0.0.1:${port}`, { method });
      say(response.status, response.statusText, (await response.text()).length);
    }
    await stop(server);
  },
};
