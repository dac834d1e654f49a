/** Two nodes renew a lease; the one that holds it leads. */
import { hostname } from 'node:os';
import { observe } from 'schism/observe';
import { call, every, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  node() {
    let stepDown: NodeJS.Timeout | undefined;
    void every(500, async () => {
      const asked = performance.now();
      const token = await call('leases/acquire', { name: hostname() });
      clearTimeout(stepDown);
      observe({ leading: token !== null });
      const leftMs = asked + 1800 - performance.now();
      if (fixed()) stepDown = setTimeout(() => observe({ leading: false }), leftMs);
    });
  },
});
