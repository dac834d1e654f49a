import { createTRPCClient, httpBatchStreamLink } from '@trpc/client';
import { askAll } from '../work.js';

const client = createTRPCClient({ links: [httpBatchStreamLink({ url: 'http://server' })] });
await askAll((n) => client.square.mutate(n, { signal: AbortSignal.timeout(400) }));
