/** What a scenario expects does not change the deadline of its check. */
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

test('loss lengthens the deadline, also of an expected stall (seed 1)', async () => {
  const scenario = {
    duration: '20s',
    schedule: ['run 12s'],
    after_schedule: 'stop',
    expect: 'violates',
  };
  expect((await run(NEVER_DECIDING, scenario)).code).toBe(0);
  const lossy = await run(NEVER_DECIDING, { ...scenario, network_assumptions: { loss: 0.3 } });
  expect(lossy.code).not.toBe(0);
  expect(lossy.text).not.toContain('did not decide');
});
