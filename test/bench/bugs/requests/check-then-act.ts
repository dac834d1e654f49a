/** A payment service deduplicates requests and forwards them to a bank. */
import { observe } from 'schism/observe';
import { call, every, FIXED, retry, serve, sleep, start } from '../kit.ts';

start({
  bank() {
    const charged: number[] = [];
    serve({
      async debit({ order }: { order: number }) {
        charged.push(order);
        observe({ charged });
        await sleep(20);
      },
    });
  },
  payments() {
    const seen = new Set<number>();
    serve({
      async charge({ order }: { order: number }) {
        if (seen.has(order)) return;
        if (FIXED) seen.add(order);
        await call('bank/debit', { order }, 30_000);
        seen.add(order);
      },
    });
  },
  shop: () => every(1000, (order) => retry(() => call('payments/charge', { order }))),
});
