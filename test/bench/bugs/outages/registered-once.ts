/** A registry stores the names of services durably. */
import { observe } from 'schism/observe';
import { call, every, load, retry, save, serve, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  registry() {
    let names = load<string[]>('names.json', []);
    observe({ listed: names.length });
    serve({
      register({ name }: { name: string }) {
        save('names.json', (names = [name]));
        observe({ listed: names.length });
      },
      heartbeat: ({ name }: { name: string }) => names.includes(name),
    });
  },
  async service() {
    const self = { name: 'service' };
    await retry(() => call('registry/register', self));
    await every(500, async () => {
      const isKnown = await call<boolean>('registry/heartbeat', self);
      if (!isKnown && fixed()) await call('registry/register', self);
    });
  },
});
