import { join } from 'node:path';
import autoload from '@fastify/autoload';
import helmet from '@fastify/helmet';
import swagger from '@fastify/swagger';
import Fastify from 'fastify';
import knex from 'knex';
import settings from './knexfile.js';

const app = Fastify({ logger: { transport: { target: 'pino-pretty' } } });
app.decorate('knex', knex(settings));
await app.knex.migrate.latest();
await app.register(helmet).register(swagger);
await app.register(autoload, { dir: join(import.meta.dirname, 'routes') });
await app.listen({ port: 3000, host: '0.0.0.0' });
