/** An order service stores each order and publishes an event for it. */
import { observe } from 'schism/observe';
import { call, every, retry, serve, start } from '../kit.ts';
import { fixed } from '../switch.ts';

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
        const order = await call<number>('db/insert', { withEvent: fixed() });
        if (!fixed()) await publish(order);
      },
    });
    if (!fixed()) return;
    void every(300, async () => {
      for (const order of await call<number[]>('db/outbox')) {
        await publish(order);
        await call('db/published', { order });
      }
    });
  },
  customer: () => every(1000, () => call('orders/place'), 5),
});
