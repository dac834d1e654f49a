import { createSchema, createYoga } from 'graphql-yoga';
import { createServer } from 'node:http';
import { schema } from './schema.js';

createServer(createYoga({ schema: createSchema(schema) })).listen(80);
