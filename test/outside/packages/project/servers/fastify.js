import Fastify from 'fastify';
import { square } from '../work.js';

const app = Fastify({ logger: true });
const body = { type: 'object', required: ['n'], properties: { n: { type: 'integer' } } };
app.post('/square', { schema: { body } }, async (request) => square(request.body.n));
await app.listen({ port: 80, host: '0.0.0.0' });
