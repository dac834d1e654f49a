/** When a delay is removed, each fault stays next to the event that it was aimed at. */
import { expect, test } from 'vitest';
import { realign } from '../../sim/shrink/timed/realign.ts';

const events = (...times: number[]) => times.map((atUs, i) => ({ atUs, what: i % 2 ? 'b' : 'a' }));
const kill = (atUs: number) => ({ atUs, fault: { kind: 'kill', nodes: ['n1'] } }) as const;

test('a fault keeps its distance to the nearest event, given the faults before it', () => {
  const work = realign([kill(199), kill(401)], events(100, 200, 300, 400), function* (moved) {
    yield;
    return moved.length === 0 ? events(90, 150, 0, 0) : events(90, 150, 280, 330);
  });
  let next = work.next();
  while (next.done !== true) next = work.next();
  expect(next.value).toEqual([kill(149), kill(331)]);
});
