/** A payment service deduplicates requests and forwards them to a bank. */
import { observe } from 'schism/observe';
import { call, every, retry, serve, sleep, start } from '../kit.ts';
import { fixed } from '../switch.ts';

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
        if (fixed()) seen.add(order);
        await call('bank/debit', { order }, 30_000);
        seen.add(order);
      },
    });
  },
  shop: () => every(1000, (order) => retry(() => call('payments/charge', { order }))),
});
