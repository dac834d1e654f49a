/** Services of one file, for `schism try`. */
export const PASSWORD = 'hunter2-hunter2';

export const right = {
  options: 'commandTimeout: 2000',
  onError: '() => {}',
  first: '',
  onSigterm: 'server.close(() => process.exit())',
};

export const document = {
  openapi: '3.0.0',
  paths: { '/count': { get: {} }, '/count/{id}': { post: {} } },
};

/** It listens on its loopback only, as Fastify does by default, and serves its document. */
export function counter(change: Partial<typeof right> = {}) {
  const { options, first, onError, onSigterm } = { ...right, ...change };
  const app = `const Redis = require('ioredis');
const redis = new Redis(process.env.REDIS_URL, { ${options} });
redis.on('error', ${onError});
const server = require('node:http').createServer(async ({ url, method }, response) => {
  if (url === '/docs-json') return response.end('${JSON.stringify(document)}');
  if (!url.startsWith('/count')) return response.writeHead(404).end();
  try {${first}
    response.end(String(await (method === 'GET' ? redis.get('n') : redis.incr('n'))));
  } catch {
    response.writeHead(500).end();
  }
});
server.listen(4100, 'localhost');
process.on('SIGTERM', () => ${onSigterm});`;
  const env = `\uFEFFREDIS_URL="redis://localhost:6380"\r\nAPI_TOKEN=${PASSWORD}\r\n`;
  return { 'app.js': app, '.env': env };
}

export const answering = (status: number) =>
  `require('node:http').createServer((_, out) => out.writeHead(${status}).end()).listen(3000);`;
