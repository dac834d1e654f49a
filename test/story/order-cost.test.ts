/** The check of a story's order must stay linear: a pipeline can have thousands of requests. */
import { expect, test } from 'vitest';
import { orderNotes } from '../../sim/programs/story/order.ts';
import type { Line } from '../../sim/programs/story/timeline.ts';

/** How often the check reads a field of a line. Each step of all requests is one event. */
function readsForPipeline(requests: number) {
  let reads = 0;
  const lines = Array.from({ length: requests }, (_, i) => {
    const step = (event: number) => ({ at: event, event, order: event * requests + i });
    const steps = { sent: step(1), arrived: step(2), replied: step(3), answered: step(4) };
    const content = { nodes: [0, 1], inputs: [], text: 'PING', quotes: ['PING'] };
    const line: Line = { kind: 'message', ...content, ...steps.arrived, ...steps };
    return new Proxy(line, {
      get(target, field) {
        reads++;
        return Reflect.get(target, field);
      },
    });
  });
  orderNotes(lines);
  return reads;
}

test('twice as many pipelined requests take twice the work', () => {
  expect(readsForPipeline(400) / readsForPipeline(200)).toBeCloseTo(2, 1);
});
