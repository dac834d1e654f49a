/** `once` and `http` of a client, and its checks of data on wrong services and right ones. */
import { simulate, type SimulateOptions } from '../../../sim/index.ts';
import { expect, test } from 'vitest';
import { failureOf, project } from '../../simulate/phases/project.ts';
import { firstFailure } from '../first-failure.ts';

const write = project();
let files = 0;

function optionsOf(handle: string, client: SimulateOptions['client'] & {}, more = {}) {
  const run = write(
    `api-${++files}.cjs`,
    `const [rows, sleep] = [new Map(), (ms) => new Promise((go) => setTimeout(go, ms))];
    let n = 0;
    require('node:http').createServer(async (request, response) => {
      const { url, method, headers } = request;
      let text = '';
      for await (const chunk of request) text += chunk;
      const send = (status, body = {}, head = {}) =>
        response.writeHead(status, head).end(JSON.stringify(body));
      ${handle}
    }).listen(80);`,
  );
  const options = { faults: [], machine: 'mild', duration: '4s', seed: 1, runs: 2, time: '5m' };
  return { programs: { api: { run } }, client, ...options, ...more } as SimulateOptions & {
    runs: number;
  };
}

const outcomeOf = (...given: Parameters<typeof optionsOf>) =>
  failureOf(simulate(optionsOf(...given)));

test('a step runs until it succeeds, and cookies, CSRF tokens and headers are kept', async () => {
  const handle = `if (url === '/login') return ++n === 1 ? send(503) : send(302, {}, {
      location: '/home',
      'set-cookie': ['sid=' + n + '; Path=/', 'a=1; Path=/other', 'b=1; Max-Age=0'] });
    send(200, url === '/home' ? { csrfToken: 'c' } : { headers, text, n });`;
  const outcome = await outcomeOf(
    handle,
    async ({ once, http }) => {
      const api = http('http://api');
      const home = await once(async () => {
        api.headers['authorization'] = 'Bearer t';
        return (await api.post('/login')).path;
      });
      const { headers, text, n } = (await api.post('/a', { b: 1 })).body;
      const got = [home, headers.cookie, headers['x-csrf-token'], headers.authorization, text, n];
      if (got.join() !== '/home,sid=2,c,Bearer t,{"b":1},2') throw new Error(got.join());
    },
    { clients: 1 },
  );
  expect(outcome).not.toMatch(/✗|Violation|inconclusive/);
});

test('a client logs in again when it loses its session, and only then', async () => {
  const handle = `if (url === '/login') return headers.cookie || headers.token ? send(400)
      : send(200, rows.set('s=' + ++n) && {}, { 'set-cookie': 's=' + n });
    if (url === '/admin' || !rows.has(headers.cookie)) return send(401);
    if (rows.set(Symbol()).size === 3) rows.delete('s=1');
    send(200, { n, isOver: rows.size === 6 });`;
  const outcome = await outcomeOf(
    handle,
    async ({ http }) => {
      const api = http('http://api');
      await api.logIn(async () => (api.headers['token'] = (await api.post('/login')).path));
      await api.get('/admin');
      const { n, isOver } = (await api.get('/a')).body;
      if (isOver) throw new Error(`it took ${n} logins`);
    },
    { clients: 1 },
  );
  expect(outcome).toContain('it took 2 logins');
});

const refuses = 'if (rows.has(text)) return send(409);';

test.each([
  [true, `${refuses} await sleep(5); rows.set(text, 1); send(201, { id: ++n });`],
  [true, `${refuses} await sleep(5); rows.set(text, 1); send(201);`],
  [false, `${refuses} rows.set(text, 1); await sleep(5); send(201, { id: ++n });`],
  [
    false,
    `${refuses} await sleep(5); rows.set(text, rows.get(text) ?? ++n);
    send(201, { data: { id: rows.get(text) } });`,
  ],
  [false, `${refuses} await sleep(5); rows.set(text, 1); send(202, { id: ++n });`],
  [false, 'send(201, { id: ++n });'],
  [true, `${refuses} await sleep(5); rows.set(text, 1); send(200, { message: 'Link created' });`],
  [false, `${refuses} await sleep(5); rows.set(text, 1); send(200, { created: ++n % 2 > 0 });`],
])('expectOnce fails: %s, for %s', async (fails, handle) => {
  const outcome = await outcomeOf(handle, ({ http, unique }) =>
    http('http://api').expectOnce('POST', '/links', { slug: unique() }),
  );
  expect(/POST \/links succeeds twice/.test(outcome), outcome).toBe(fails);
  expect(/✗|Violation|inconclusive/.test(outcome), outcome).toBe(fails);
});

test('a sign-up in a burst has succeeded although its twin gets 500', async () => {
  const handle = `if (url === '/count') return send(200, { n });
    await sleep(5); if (rows.has(text)) return send(500); rows.set(text, ++n); send(201);`;
  const outcome = await outcomeOf(
    handle,
    async ({ once, http, unique }) => {
      const api = http('http://api');
      await once(() => api.expectOnce('POST', '/users', { name: unique() }));
      throw new Error(`past the login with ${(await api.get('/count')).body.n} account`);
    },
    { clients: 1 },
  );
  expect(outcome).toContain('past the login with 1 account');
});

const storing = (create: string, isThere = 'rows.has(url)') =>
  `if (method === 'GET') return send(${isThere} ? 200 : 404);
  const id = ++n; ${create}; send(201, { id });`;
const store = "rows.set('/a/' + id, Date.now())";

const writer: SimulateOptions['client'] & {} = async ({ http }) => {
  const api = http('http://api');
  if (performance.now() < 4000) api.expectStored(`/a/${(await api.post('/a')).body.id}`);
};

test('expectStored finds a write that is answered but not stored', async () => {
  const options = optionsOf(storing(`if (id !== 4) ${store}`), writer, { clients: 1 });
  expect(await firstFailure(options, import.meta.filename)).toMatch(
    /^service\/no-lost-write: .*write is lost: .*GET \/a\/4 finds nothing/,
  );
});

test.each([
  storing(store),
  storing(store, 'Date.now() - rows.get(url) < 2000'),
  storing(`${store}; rows.delete('/a/' + (id - 3))`),
  storing(`setTimeout(() => ${store}, id === 4 ? 40_000 : 0)`),
])('expectStored passes %s', async (handle) => {
  expect(await outcomeOf(handle, writer, { clients: 1 })).not.toMatch(
    /write is lost|Violation|inconclusive/,
  );
});
