/** The routes that `try` guesses from the code of a service without a known router. */
import { expect, test } from 'vitest';
import { guessed } from '../../sim/frontends/try/guesses.ts';
import { Routers } from '../../sim/programs/node/served/routers.ts';

test.each([
  ["if (url === '/orders') list();", ['/orders']],
  ["if (url.startsWith('/orders/')) show();", ['/orders/{id}']],
  ["case 'POST /orders': create();", ['/orders']],
  ["const handlers = { '/': receive, 'GET /orders': list };", ['/', '/orders']],
  ["if (url === '/metrics' || url === '/api/healthz') report();", []],
  ["if (url === '/admin/drain' || url === '/stops') act();", ['/stops']],
  ["readFileSync('/data/orders');", []],
])('%s', (code, expected) => {
  const routers = new Routers({ wrap() {} });
  routers.read(code);
  const writes = guessed(routers.served().mentioned).filter(({ method }) => method === 'POST');
  expect(writes.map(({ route }) => route)).toEqual(expected);
});
