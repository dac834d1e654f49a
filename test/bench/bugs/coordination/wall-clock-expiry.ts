/** A leader steps down shortly before its lease expires. */
import { hostname } from 'node:os';
import { observe } from 'schism/observe';
import { call, every, start } from '../kit.ts';
import { fixed } from '../switch.ts';

const now = () => (fixed() ? performance.now() : Date.now());

start({
  node() {
    let validUntil = -Infinity;
    setInterval(() => observe({ leading: now() < validUntil }), 200);
    void every(500, async () => {
      const asked = now();
      const token = await call('leases/acquire', { name: hostname() });
      validUntil = token === null ? -Infinity : asked + 1500;
    });
  },
});
