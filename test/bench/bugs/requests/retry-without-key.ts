/** A shop retries a payment until it gets an answer. */
import { observe } from 'schism/observe';
import { call, every, retry, serve, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  payments() {
    const charged: number[] = [];
    serve({
      charge({ order }: { order: number }) {
        if (!fixed() || !charged.includes(order)) charged.push(order);
        observe({ charged });
      },
    });
  },
  shop: () => every(500, (order) => retry(() => call('payments/charge', { order }))),
});
