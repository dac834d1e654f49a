// A service for `schism try`, which counts visits in Redis.
const { createServer } = require('node:http');
const { Redis } = require('ioredis');

const { REDIS_URL = '' } = process.env;
const redis = new Redis(REDIS_URL, { commandTimeout: 2000 }).on('error', () => {});
const server = createServer((_request, response) => {
  redis.incr('visits').then(
    (visits) => response.end(String(visits)),
    () => response.writeHead(503).end(),
  );
}).listen(3000);
process.on('SIGTERM', () => server.close(() => process.exit()));
