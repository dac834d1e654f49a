// Sends three jobs, and shows those that it runs. With FIXED set, the queue runs one at a time.
import { hostname } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { observe } from 'schism/observe';

export const url = 'postgres://app@db/app';
export const isFixed = process.env.FIXED === 'yes';

const taken = [];
let running = 0;

export async function handle({ id }) {
  taken.push(id);
  observe({ taken, running: ++running });
  await sleep(400);
  observe({ running: --running });
}

export async function send(add) {
  for (let i = 0; i < 3; i++) await add({ id: `${hostname()}/${i}` });
}
