import { setTimeout as sleep } from 'node:timers/promises';

/** Each of these libraries reconnects well within this time. */
export const PATIENCE_MS = 20_000;
const POLL_MS = 50;

export async function becomesTrue(condition) {
  for (let waited = 0; waited < PATIENCE_MS; waited += POLL_MS) {
    if (await condition()) return true;
    await sleep(POLL_MS);
  }
  return false;
}
