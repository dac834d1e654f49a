/** Agreement is judged once both generals have decided. */
import { expect, test } from 'vitest';
import { run } from './run.ts';

const AGREEMENT = 'two-generals/agreement';
const TWO = { protocol: 'two-generals', cluster_config: { nodes: 2 }, disk: { sync_ms: 0 } };

test('a general who has attacked and is down has still attacked alone', async () => {
  const schedule = ['deliver n2<-n1 Messenger', 'fire n2 dawn', 'crash n2', 'fire n1 dawn'];
  expect((await run({ ...TWO, options: { enough: 1 }, schedule })).violated).toBe(AGREEMENT);
});

test('a run that ends before dawn says nothing', async () => {
  const options = { dawn_ms: 100 };
  expect((await run({ ...TWO, options, duration: '50ms' })).untested).toEqual([AGREEMENT]);
  expect((await run({ ...TWO, options, duration: '150ms' })).untested).toEqual([]);
});
