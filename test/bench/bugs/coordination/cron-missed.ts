/** A scheduler checks every second whether its once-a-minute job is due. */
import { observe } from 'schism/observe';
import { start } from '../kit.ts';
import { fixed } from '../switch.ts';

const minuteNow = () => Math.floor(Date.now() / 60_000);

start({
  scheduler() {
    let last = minuteNow();
    function job(minute: number) {
      observe({ minutesSinceLastJob: minute - last });
      last = minute;
    }
    setInterval(() => {
      if (fixed()) for (let due = last + 1; due <= minuteNow(); due++) job(due);
      else if (new Date().getSeconds() === 0) job(minuteNow());
    }, 1000);
  },
});
