/** How a shrink saves work: short waits for a stall, and passes that give way. */
import { expect, test } from 'vitest';
import { eventIdentity, type Violation, type World } from '../../sim/engine/index.ts';
import { shrink, variantOf, worldsOf, type ShrinkRequest } from '../../sim/shrink/steps/index.ts';
import { echoWorld } from '../helpers/worlds/echo.ts';

const violation = { invariant: 'any', key: 'any', message: '', facts: [] } as unknown as Violation;

/** The first 40 events of three nodes that ping each other. A run of `least` events fails. */
function requestOf(least: number): ShrinkRequest & { waits: { whole: number } } {
  const { world } = echoWorld({ nodes: 3 });
  const config = { ...world.config, director: null };
  const steps = [];
  for (let event = world.next(); event !== null && steps.length < 40; event = world.next()) {
    steps.push({ identity: eventIdentity(world, event) });
    world.perform(event);
  }
  const waits = { whole: 0 };
  const settle = (ended: World) => (++waits.whole && hasEvents(least)(ended) ? violation : null);
  const makeWorld = worldsOf(config, true);
  return {
    makeWorld,
    variant: variantOf(config),
    steps,
    violation,
    settle,
    mustSettle: true,
    waits,
  };
}

const hasEvents = (least: number) => (ended: World) => ended.counters.events >= least;

test('with a short wait that is right, only the result and its proof wait for long', () => {
  const request = requestOf(5);
  expect(shrink({ ...request, shortWaits: [hasEvents(5)] })?.steps).toHaveLength(5);
  expect(request.waits.whole).toBe(1);
});

test.each([
  ['accepts too much', [hasEvents(2)]],
  ['accepts everything, and so does the next', [hasEvents(0), hasEvents(1)]],
  ['rejects the run that was found', [hasEvents(100)]],
])('a short wait that %s does not change the result', (_flaw, shortWaits) => {
  const shrunk = shrink({ ...requestOf(5), shortWaits });
  expect([shrunk?.steps.length, shrunk?.isMinimal]).toEqual([5, true]);
});

test.each([200, 400, 800])('a shrink that stops after %i units has a run that fails', (budget) => {
  const shrunk = shrink({ ...requestOf(20), shortWaits: [hasEvents(2)], budget });
  expect(shrunk?.steps.length).toBeGreaterThanOrEqual(20);
});

test('passes that gain nothing leave the budget to the proof that each event is needed', () => {
  const request = { ...requestOf(30), budget: 8000 };
  expect(shrink(request)?.isMinimal).toBe(false);
  expect(shrink({ ...request, inVain: 400 })?.isMinimal).toBe(true);
});
