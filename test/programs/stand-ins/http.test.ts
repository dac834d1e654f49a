/** The HTTP service that answers from a table. */
import { once } from 'node:events';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test, vi } from 'vitest';
import { start } from '../../../sim/programs/stand-ins/http/start.ts';
import { http } from '../../../sim/programs/stand-ins/index.ts';
import { httpOptions, type HttpRoutes } from '../../../sim/programs/stand-ins/http/options.ts';

async function withService(routes: HttpRoutes, body: (url: string) => Promise<void>) {
  const settings = { ...httpOptions.parse({ routes }), port: 0, tls_port: null };
  const [service] = start(settings) as [Server];
  await once(service, 'listening');
  try {
    await body(`http://127.0.0.1:${(service.address() as AddressInfo).port}`);
  } finally {
    service.closeAllConnections();
    service.close();
  }
}

test('the first route that matches a request is used', async () => {
  const routes: HttpRoutes = [
    { path: '/users/:id', body: { name: 'Ada' } },
    { path: '/users/:id', method: 'DELETE', status: 204 },
    { path: '/files/a.b*', headers: { 'Content-Type': 'text/css' }, body: 'p {}' },
    { path: '/files/*', method: '*', status: 403, body: 'no' },
  ];
  await withService(routes, async (url) => {
    const ask = async (path: string, method = 'GET') => {
      const answer = await fetch(url + path, { method });
      return [answer.status, answer.headers.get('content-type'), await answer.text()];
    };
    expect(await ask('/users/7?all=1')).toEqual([200, 'application/json', '{"name":"Ada"}']);
    expect((await ask('/users/7', 'DELETE'))[0]).toBe(204);
    expect(await ask('/files/a.b/c')).toEqual([200, 'text/css', 'p {}']);
    expect((await ask('/files/axb', 'POST'))[0]).toBe(403);
  });
});

test('a list of answers is used in order, and the last one repeats', async () => {
  const answers = [{ status: 503 }, { status: 200, body: 'up', delay_ms: 5 }];
  await withService([{ path: '/health', answers }], async (url) => {
    const seen = [];
    for (let count = 0; count < 3; count++) seen.push((await fetch(`${url}/health`)).status);
    expect(seen).toEqual([503, 200, 200]);
  });
});

test('a request that matches no route is logged as misuse', async () => {
  const complaint = vi.spyOn(console, 'error').mockReturnValue();
  try {
    await withService([{ path: '/users/:id' }], async (url) => {
      expect((await fetch(`${url}/users/7/pets`)).status).toBe(501);
      expect(complaint).toHaveBeenCalledWith('GET /users/7/pets matches no route of this service');
    });
  } finally {
    complaint.mockRestore();
  }
});

test('parsing the options is idempotent, and conflicting options are rejected', () => {
  const { options } = http([{ path: '/a', status: 404 }]);
  expect(httpOptions.parse(options)).toEqual(options);
  expect(() => http([{ path: '/a', status: 404, answers: [{}] }])).toThrow('either one answer');
});
