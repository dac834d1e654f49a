/** Runs that share a start-up draw the same delays in it. */
import { expect, test } from 'vitest';
import { createStreams, Draws } from '../../sim/engine/choices/draws.ts';
import { timed } from '../../sim/engine/index.ts';

test('the links of a shared start draw the same, whatever the nodes draw (seeds 0 to 199)', () => {
  const delays = Array.from({ length: 200 }, (_, seed) => {
    const draws = new Draws(createStreams(String(seed), 3, 'start'), timed);
    for (const node of [0, 1, 2]) draws.draw(draws.streams.actor(node), 0, 1000);
    return draws.draw(draws.streams.link(0, 1), 0, 1_000_000);
  });
  expect(new Set(delays).size).toBe(1);
});
