/** Shrinks a run so that somebody who waits sees how far it is, and may end it. */
import { shrinkRequestOf, type Catch } from '../../property/index.ts';
import { shrink, type Shrunk } from '../../shrink/index.ts';
import { Crew, type CrewOrders } from './crew.ts';
import type { LiveLine } from '../terminal/index.ts';
import { count } from '../../story/index.ts';

/**
 * Events that candidates may perform in this thread, during which nobody is heard: about a second.
 * Longer shrinks are done from the beginning in a worker. Counted in events, so that the result is
 * always the same.
 */
const HERE = 400_000;

export interface Shrinking {
  readonly orders: CrewOrders;
  readonly line: LiveLine;
  /** Called with what ends the shrink early with the best so far. */
  readonly onStart?: (interrupt: () => void) => void;
}

/** Null when the steps do not lead to the violation again. */
export async function shrinkCatch(
  caught: Catch,
  { orders, line, onStart }: Shrinking,
): Promise<Shrunk | null> {
  const request = shrinkRequestOf(caught);
  const first = shrink({ ...request, budget: HERE });
  if (first === null || first.isMinimal) return first;
  const crew = new Crew(orders);
  onStart?.(() => crew.interrupt());
  try {
    const { seed, steps, violation, atEnd, inTime, faultFree } = caught;
    const run = { seed, steps, violation, atEnd, inTime, ...(faultFree && { faultFree }) };
    const task = { type: 'shrink', ...run } as const;
    const reply = await crew.perform(task, (progress) => {
      if (progress.type !== 'shrinking') return;
      const { now, replays } = progress;
      const before = count(first.before, 'event');
      line.show(() => `shrinking: ${before} → ${now}  ${replays.toLocaleString('en')} tries`);
    });
    return reply.type === 'shrunk' && reply.shrunk !== null ? reply.shrunk : first;
  } finally {
    line.clear();
    await crew.dismiss();
  }
}
