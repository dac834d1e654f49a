/** A scenario that expects a stall keeps the deadline of its check. */
import { expect, test } from 'vitest';
import { classProject } from '../classes/project.ts';

const { run } = classProject();

const engine = new URL('../../sim/api/engine.ts', import.meta.url).href;

const NEVER_DECIDING = `import { termination } from '${engine}';
export const protocol = {
  name: 'own', durable: [], takesPuts: false, onRequest() {}, onMessage: {},
  start: (_durable, _options, effects) => (effects.setTimer('tick', 500, 500), {}),
  onTimer: { tick: (_state, effects) => effects.setTimer('tick', 500, 500) },
  observe: () => ({ log: null }),
};
export const invariants = [termination(() => false, { needsOnlyQuorum: false })];`;

test('loss does not lengthen the deadline of an expected stall (seed 1)', async () => {
  const scenario = {
    network_assumptions: { loss: 0.3 },
    duration: '20s',
    schedule: ['run 12s'],
    after_schedule: 'stop',
  };
  const expected = await run(NEVER_DECIDING, { ...scenario, expect: 'violates' });
  expect(expected.code, expected.text).toBe(0);
  expect((await run(NEVER_DECIDING, scenario)).text).not.toContain('did not decide');
});
