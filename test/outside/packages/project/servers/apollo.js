import { ApolloServer } from '@apollo/server';
import { startStandaloneServer } from '@apollo/server/standalone';
import { schema } from './schema.js';

await startStandaloneServer(new ApolloServer(schema), { listen: { port: 80 } });
