/** A service saves its state as JSON and reads it at each start. */
import { writeFileSync } from 'node:fs';
import { every, load, save, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  service() {
    const state = load('state.json', { jobs: [] as string[] });
    void every(2000, () => {
      state.jobs.push(crypto.randomUUID());
      if (fixed()) save('state.json', state);
      else writeFileSync('state.json', JSON.stringify(state), { flush: true });
    });
  },
});
