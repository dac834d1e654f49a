/** Grants one lease of two seconds, each time with a higher token. */
import { serve } from '../kit.ts';

let [holder, token, expires] = ['', 0, 0];

serve({
  acquire({ name }: { name: string }) {
    const isFree = performance.now() >= expires;
    if (!isFree && holder !== name) return null;
    [holder, expires] = [name, performance.now() + 2000];
    return ++token;
  },
  release(lease: { token: number }) {
    if (lease.token === token) expires = 0;
  },
});
