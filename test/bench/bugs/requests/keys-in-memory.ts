/** A payment service writes a ledger, sends a receipt and then answers. */
import { observe } from 'schism/observe';
import { call, every, load, retry, save, serve, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  mailer: () => serve({ receipt() {} }),
  payments() {
    const charged = load<number[]>('ledger.json', []);
    const seen = new Set(fixed() ? charged : []);
    serve({
      async charge({ order }: { order: number }) {
        if (seen.has(order)) return;
        seen.add(order);
        charged.push(order);
        save('ledger.json', charged);
        observe({ charged });
        await call('mailer/receipt', { order });
      },
    });
  },
  shop: () => every(1000, (order) => retry(() => call('payments/charge', { order }))),
});
