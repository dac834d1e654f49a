// Takes three numbers from a shared counter. With FIXED set, `next` locks the row that it reads.
import { setTimeout as sleep } from 'node:timers/promises';
import { observe } from 'schism/observe';

export const url = 'postgres://app@db/app';
export const isFixed = process.env.FIXED === 'yes';

export async function count(next) {
  const taken = [];
  for (let i = 0; i < 3; i++) {
    await sleep(Math.random() * 300);
    taken.push(await next());
    observe({ taken });
  }
}
