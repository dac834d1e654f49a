/** The sweep that keeps long untimed runs linear. */
import { expect, test } from 'vitest';
import { EventKind } from '../../sim/engine/index.ts';
import { PendingEvents } from '../../sim/engine/pending-events.ts';

test('a sweep frees the slots of events that happened out of turn, and keeps the order', () => {
  const pending = new PendingEvents();
  const add = (at: number) => pending.add(EventKind.message, at, 0, 1, null, '', '', -1);
  const waiting = [1, 5, 5, 5, 9].map(add);
  for (let i = 0; i < 100; i++) {
    const event = add(5);
    expect(event.slot).toBe(waiting.length);
    pending.remove(event);
    pending.sweep();
  }
  for (const event of waiting) {
    expect(pending.peek()).toBe(event);
    pending.remove(event);
  }
});
