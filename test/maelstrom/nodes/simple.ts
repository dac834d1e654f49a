/** echo and unique-ids. */
import { bug, call, serve } from './library.ts';

serve({
  echo: ({ echo }) => ({ echo: bug === 'shouts' ? echo.toUpperCase() : echo }),
  generate: async () => ({
    id:
      bug === 'clock' ? Math.floor(Date.now() / 10) : (await call('lin-tso', { type: 'ts' }))['ts'],
  }),
});
