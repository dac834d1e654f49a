import express from 'express';
import { createProxyMiddleware } from 'http-proxy-middleware';
import { askAll } from '../work.js';
import { post } from './post.js';

express()
  .use(createProxyMiddleware({ target: 'http://server', proxyTimeout: 300 }))
  .listen(80);
await askAll((n) => post(n, { host: 'localhost' }));
