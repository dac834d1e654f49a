/** A client sees the same of the gateway of `error-reply` as of nginx. */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { temporaryFolder } from '../../cli/harness.ts';
import { runPrograms } from '../../programs/run-programs.ts';
import { freePort } from '../free-port.ts';

const NGINX = process.env['SCHISM_NGINX'] ?? '/usr/sbin/nginx';
const isInstalled = spawnSync(NGINX, ['-v']).status === 0;
if (!isInstalled) console.warn('No nginx here: apt-get install nginx. Not compared.');

const folder = temporaryFolder();

/** `onEffect` can make nginx give up on a request. */
const serverAt = (address: string, onEffect = '') => `let effects = 0;
  require('node:http').createServer((request, response) => {
    if (request.url !== '/') { effects++; ${onEffect} }
    response.end(String(effects));
  }).listen(${address});`;

const clientOf = (origin: string, status: number) => `(async () => {
  for (const [method, path] of [['POST', ${status}], ['HEAD', ${status}], ['GET', '']]) {
    const request = require('node:http').request('${origin}/' + path, { method }).end();
    const [response] = await require('node:events').once(request, 'response');
    const body = (await response.toArray()).join('');
    const { connection, 'content-type': type } = response.headers;
    const content = body.includes('<h1>${status} ') ? 'page' : body;
    console.log([response.statusCode, type, connection, request.reusedSocket, content].join());
    await new Promise((resolve) => setTimeout(resolve, 1));
  }
  process.exit();
})();`;

async function startNginx(upstream: number): Promise<string> {
  const address = `127.0.0.1:${await freePort()}`;
  const pass = `proxy_pass http://127.0.0.1:${upstream};`;
  const paths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'];
  const config = `daemon off; master_process off; pid pid; events {}
    http {
      access_log off; ${paths.map((name) => `${name}_temp_path ${name};`).join(' ')}
      server {
        listen ${address};
        location /429 { return 429; }
        location /503 { return 503; }
        location /504 { ${pass} proxy_read_timeout 500ms; }
        location / { ${pass} }
      }
    }`;
  writeFileSync(join(folder, 'nginx.conf'), config);
  const nginx = spawn(NGINX, ['-p', folder, '-c', 'nginx.conf', '-e', 'log'], { stdio: 'ignore' });
  onTestFinished(async () => {
    if (nginx.kill()) await once(nginx, 'exit');
  });
  await expect.poll(() => fetch(`http://${address}/503`), { timeout: 30_000 }).toBeDefined();
  return `http://${address}`;
}

test.skipIf(!isInstalled).each([429, 502, 503, 504])('%i', async (http) => {
  const upstream = await freePort();
  const origin = await startNginx(upstream);
  const failing = http === 502 ? 'return request.socket.destroy();' : 'return;';
  const both = serverAt(`${upstream}, '127.0.0.1'`, failing) + clientOf(origin, http);
  const real = execFileSync(process.execPath, ['-e', both], { encoding: 'utf8' });

  const programs = { api: serverAt('80'), app: clientOf('http://api', http) };
  const faults = [{ at: '0s', 'error-reply': { nodes: 'api', http, count: 2 } }];
  const { said } = await runPrograms(programs, { faults });
  expect(said.map((line) => `${line.replace('app: ', '')}\n`).join('')).toBe(real);
});
