/** Two nodes renew a lease; the one that holds it leads. */
import { hostname } from 'node:os';
import { observe } from 'schism/observe';
import { call, every, FIXED, start } from '../kit.ts';

start({
  node() {
    let stepDown: NodeJS.Timeout | undefined;
    void every(500, async () => {
      const asked = performance.now();
      const token = await call('leases/acquire', { name: hostname() });
      clearTimeout(stepDown);
      observe({ leading: token !== null });
      const leftMs = asked + 1800 - performance.now();
      if (FIXED) stepDown = setTimeout(() => observe({ leading: false }), leftMs);
    });
  },
});
