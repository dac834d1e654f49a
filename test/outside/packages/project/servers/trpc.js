import { initTRPC } from '@trpc/server';
import { createHTTPServer } from '@trpc/server/adapters/standalone';
import { z } from 'zod';
import { square } from '../work.js';

const { router, procedure } = initTRPC.create();
const squares = procedure.input(z.number()).mutation(({ input }) => square(input));
createHTTPServer({ router: router({ square: squares }) }).listen(80);
