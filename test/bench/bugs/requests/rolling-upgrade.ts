/** Version 1 of an application whose instances share a session store. */
import { observe } from 'schism/observe';
import { call, every, serve, start } from '../kit.ts';

start({
  sessions() {
    let session: object = { user: 'ada' };
    serve({ get: () => session, put: (next: object) => (session = next) });
  },
  app: () =>
    every(1000, async () => {
      const { user } = await call<{ user?: string }>('sessions/get');
      observe({ signedIn: user !== undefined });
      await call('sessions/put', { user });
    }),
});
