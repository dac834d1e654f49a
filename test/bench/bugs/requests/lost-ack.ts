/** A consumer sends a mail for each message of a queue, and then acknowledges it. */
import { observe } from 'schism/observe';
import { call, every, retry, serve, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  queue() {
    const pending = new Set<number>();
    void every(1000, (id) => pending.add(id));
    serve({
      receive: () => [...pending][0],
      ack: ({ id }: { id: number }) => pending.delete(id),
    });
  },
  mailer() {
    const sent: number[] = [];
    const keys = new Set<string>();
    serve({
      send({ id, key }: { id: number; key: string }) {
        if (!keys.has(key)) sent.push(id);
        keys.add(key);
        observe({ sent });
      },
    });
  },
  consumer: () =>
    every(400, async () => {
      const id = await call<number | null>('queue/receive');
      if (id === null) return;
      const key = fixed() ? `message-${id}` : crypto.randomUUID();
      await retry(() => call('mailer/send', { id, key }));
      await call('queue/ack', { id });
    }),
});
