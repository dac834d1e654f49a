/** Version 2 renames a field of the session, and reads both formats. */
import { observe } from 'schism/observe';
import { call, every } from '../kit.ts';
import { fixed } from '../switch.ts';

void every(1000, async () => {
  const session = await call<{ user?: string; account?: string }>('sessions/get');
  const account = session.account ?? session.user;
  observe({ signedIn: account !== undefined });
  await call('sessions/put', fixed() ? { account, user: account } : { account });
});
