/** Runs over connections are rebuilt from their decisions, which leaves a readable run. */
import { expect } from 'vitest';
import { Choices, eventIdentity, EventKind, run, World } from '../../sim/engine/index.ts';
import type { FaultAction } from '../../sim/engine/index.ts';
import { defaultScope, RandomWalk, ScopedBounds } from '../../sim/search/index.ts';
import { shrink, variantOf, worldsOf, type ShrinkRequest } from '../../sim/shrink/steps/index.ts';
import { countOlderTwins } from '../../sim/trace/find.ts';
import type { Step } from '../../sim/trace/index.ts';
import { amount } from '../helpers/amount.ts';
import { lockdWorld } from '../helpers/lockd.ts';
import { violatingRun } from './runs.ts';
import { slow } from '../helpers/slow.ts';

/** A random walk of this seed, which has to end with two holders of the lock. */
function found(servers: number, seed: number): ShrinkRequest {
  const { config } = lockdWorld({
    nodes: servers + 3,
    servers,
    seed: `s${seed}`,
  });
  const steps: Step[] = [];
  const world = new World(config, new RandomWalk(seed), {
    beforeEvent(event) {
      const identity = eventIdentity(world, event);
      const isFault = event.kind === EventKind.fault;
      const fault = isFault ? { fault: event.payload as FaultAction } : {};
      steps.push({ identity, nth: countOlderTwins(world, event), ...fault });
    },
    afterEvent() {},
  });
  run(world, { untilUs: Infinity, maxEvents: 600 }, new Choices(new ScopedBounds(defaultScope)));
  if (world.violation === null) throw new Error(`the walk of seed ${seed} violates nothing`);
  return {
    makeWorld: worldsOf(config),
    variant: variantOf(config),
    steps,
    violation: world.violation,
  };
}

/**
 * Two clients must connect, ask, load a script and get the lock. That takes seven events each with
 * one server, and thirteen with a majority of three. A server's restart in between takes two.
 */
const walks = [
  [1, 24, 103, 16],
  [1, 35, 54, 16],
  [3, 12, 141, 28],
  [3, 111, 127, 28],
] as const;

slow.each(walks.slice(0, amount(3, 4)))(
  'with %i servers (seed %i) %i events become at most %i',
  (servers, seed, before, most) => {
    const request = found(servers, seed);
    expect(request.steps).toHaveLength(before);
    const shrunk = shrink(request);
    expect(shrunk?.violation.message).toMatch(/^n\d and n\d hold the lock$/);
    expect(shrunk?.isMinimal).toBe(true);
    expect(shrunk?.steps.length).toBeLessThanOrEqual(most);
  },
);

slow('a run without connections is not rebuilt', () => {
  const shrunk = shrink(violatingRun('prev-index-only', { from: 1 }));
  expect(shrunk?.passes.map(({ name }) => name)).not.toContain('decisions');
});
