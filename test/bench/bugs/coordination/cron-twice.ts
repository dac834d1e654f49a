/** A scheduler sleeps until the next full minute, and then sends invoices. */
import { observe } from 'schism/observe';
import { sleep, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  async scheduler() {
    const billed: number[] = [];
    for (;;) {
      const minute = Math.floor(Date.now() / 60_000) + 1;
      await sleep(minute * 60_000 - Date.now());
      if (fixed() && billed.includes(minute)) continue;
      billed.push(minute);
      observe({ billed });
    }
  },
});
