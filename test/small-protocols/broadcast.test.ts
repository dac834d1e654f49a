/** The checks of broadcast fail where its promises are broken, and nowhere else. */
import { expect, test } from 'vitest';
import { run } from './run.ts';

const POSTS = ['request n1 post text=yes', 'request n2 post text=no'];
const of = (nodes: number, more: object) =>
  run({ protocol: 'broadcast', cluster_config: { nodes }, duration: '1s', ...more });

test.each([{ order: 'total' }, {}])('two sequencers fail with the options %j', async (options) => {
  const result = await of(3, { options, schedule: POSTS, mutants: ['broadcast-two-sequencers'] });
  expect(result.violated).toBe('broadcast/total-order');
});

test('one sequencer passes, and causal order may differ between nodes', async () => {
  const total = await of(3, { options: { order: 'total' }, schedule: POSTS });
  expect(total.code).toBe(0);
  expect(total.untested).not.toContain('broadcast/total-order');
  expect((await of(3, { schedule: POSTS })).code).toBe(0);
});

test('nodes with equally many posts, but different ones, have not been reached', async () => {
  const invariants = ['broadcast/reaches-all'];
  const schedule = ['partition n1 | n2', ...POSTS, 'run 100ms', 'heal all'];
  expect((await of(2, { invariants, schedule })).violated).toBe('broadcast/reaches-all');
  expect((await of(2, { invariants, schedule: POSTS, duration: '5ms' })).violated).toBeNull();
});

test('the posts of an author who is down still pay for their messages', async () => {
  const schedule = ['request n2 post text=news', 'run 100ms', 'crash n2'];
  const result = await of(3, {
    options: { spread: 'tree' },
    invariants: ['broadcast/frugal'],
    schedule,
  });
  expect(result.code).toBe(0);
  expect(result.untested).not.toContain('broadcast/frugal');
});

test('delivery is judged only where no message is lost', async () => {
  const invariants = ['broadcast/delivers-all'];
  const lossy = await of(2, { invariants, schedule: ['partition n1 | n2', ...POSTS] });
  expect(lossy.code).toBe(3);
  expect(lossy.untested).toContain('broadcast/delivers-all');
  const reliable = await of(2, { invariants, schedule: POSTS });
  expect(reliable.untested).not.toContain('broadcast/delivers-all');
});
