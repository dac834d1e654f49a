/** A line says its time if its place in the list would misstate the order at a node. */
import { expect, test } from 'vitest';
import { orderNotes } from '../../sim/programs/story/order.ts';
import type { Line } from '../../sim/programs/story/timeline.ts';

function message(text: string, sentMs: number, arrivedMs: number): Line {
  const at = (ms: number) => ({ at: 1000 * ms, event: ms, order: ms });
  const content = { nodes: [0, 1], inputs: [], text, quotes: [text] };
  return {
    kind: 'message',
    ...content,
    ...at(arrivedMs),
    sent: at(sentMs),
    arrived: at(arrivedMs),
  };
}

test('only a message that was overtaken says when it was sent', () => {
  const late = message('SET', 1, 4);
  const notes = orderNotes([message('GET', 2, 3), late, message('DEL', 5, 6)]);
  expect([...notes]).toEqual([[late, ' (sent at 1 ms)']]);
});
