import { serve } from '@hono/node-server';
import { Hono } from 'hono';
import { compress } from 'hono/compress';
import { etag } from 'hono/etag';
import { square } from '../work.js';

const app = new Hono().use(compress({ threshold: 0 }), etag());
app.post('/square', async (context) => context.json(square((await context.req.json()).n)));
serve({ fetch: app.fetch, port: 80 });
