/** Asks an HTTP service again and again. */
import { setTimeout as sleep } from 'node:timers/promises';
import { observe } from 'schism/observe';

for (; ; await sleep(500)) {
  const body = await fetch('http://api/price', { signal: AbortSignal.timeout(1000) })
    .then((response) => (response.ok ? response.text() : null))
    .catch(() => null);
  if (body !== null) observe({ body, servedAt: performance.now() });
}
