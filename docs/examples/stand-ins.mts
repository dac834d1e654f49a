/** Tests that a simulated Redis is back after its faults. */
import { simulate } from 'schism';
import { redis } from 'schism/stand-ins';

await simulate({
  programs: { cache: { run: redis() } },
  faults: ['kill'],
  eventually: { 'it is back': ({ cache }) => cache.length === 1 },
  recoveryTime: '5s',
  runs: 5,
  seed: 1,
  time: '60s',
});
