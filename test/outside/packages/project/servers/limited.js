import express from 'express';
import Redis from 'ioredis';
import { LRUCache } from 'lru-cache';
import { RateLimiterRedis } from 'rate-limiter-flexible';
import { square } from '../work.js';

const limiter = new RateLimiterRedis({ storeClient: new Redis('redis'), points: 3, duration: 1 });
const cache = new LRUCache({
  max: 5,
  ttl: 300,
  ttlAutopurge: true,
  fetchMethod: async (n) => square(n),
});
express()
  .use(express.json())
  .post('/square', (request, response) =>
    limiter.consume(request.ip).then(
      async () => response.json(await cache.fetch(request.body.n)),
      () => response.sendStatus(429),
    ),
  )
  .listen(80);
