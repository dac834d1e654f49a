/** An order service stores each order and publishes an event for it. */
import { observe } from 'schism/observe';
import { call, every, FIXED, retry, serve, start } from '../kit.ts';

start({
  db() {
    let orders = 0;
    const outbox = new Set<number>();
    serve({
      insert({ withEvent }: { withEvent: boolean }) {
        observe({ orders: ++orders });
        if (withEvent) outbox.add(orders);
        return orders;
      },
      outbox: () => [...outbox],
      published: ({ order }: { order: number }) => outbox.delete(order),
    });
  },
  broker() {
    const events = new Set<number>();
    serve({
      publish: ({ order }: { order: number }) => observe({ events: events.add(order).size }),
    });
  },
  orders() {
    const publish = (order: number) => retry(() => call('broker/publish', { order }));
    serve({
      async place() {
        const order = await call<number>('db/insert', { withEvent: FIXED });
        if (!FIXED) await publish(order);
      },
    });
    if (!FIXED) return;
    void every(300, async () => {
      for (const order of await call<number[]>('db/outbox')) {
        await publish(order);
        await call('db/published', { order });
      }
    });
  },
  customer: () => every(1000, () => call('orders/place'), 5),
});
