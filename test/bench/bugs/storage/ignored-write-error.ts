/** A store logs a failed write and carries on. */
import { observe } from 'schism/observe';
import { call, every, load, retry, save, serve, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  store() {
    // If the file is unreadable, the supervisor restarts the store.
    const ids = new Set(load<number[]>('records.json', []));
    observe({ stored: ids.size });
    serve({
      add({ id }: { id: number }) {
        try {
          save('records.json', [...new Set(ids).add(id)]);
        } catch (error) {
          console.error('could not save', id);
          if (fixed()) throw error;
        }
        observe({ stored: ids.add(id).size });
      },
    });
  },
  client: () =>
    every(500, async (id) => {
      await retry(() => call('store/add', { id }));
      observe({ acknowledged: id });
    }),
});
