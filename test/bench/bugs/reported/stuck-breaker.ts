/** A circuit breaker opens after five failures, and lets one probe through after 30 s. */
import { call, every, serve, start } from '../kit.ts';
import { fixed } from '../switch.ts';
import { markWork, openRedis } from './clients.ts';

let [failures, failedAt, isProbing] = [0, 0, false];

async function guarded() {
  if (failures >= 5) {
    if (isProbing || Date.now() < failedAt + 30_000) throw new Error('the circuit is open');
    isProbing = true;
  }
  try {
    await call('backend/work');
    [failures, isProbing] = [0, false];
  } catch (error) {
    [failures, failedAt] = [failures + 1, Date.now()];
    if (fixed()) isProbing = false;
    throw error;
  }
}

start({
  backend: () => serve({}),
  gateway() {
    const redis = openRedis();
    return every(1000, () => guarded().then(() => markWork(redis)));
  },
});
