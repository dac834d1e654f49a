import Koa from 'koa';
import { json } from 'node:stream/consumers';
import { square } from '../work.js';

new Koa()
  .use(async (context) => {
    context.body = square((await json(context.req)).n);
  })
  .listen(80);
