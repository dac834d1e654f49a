/** Story lines for the conflicting client operations, each at its invocation time. */
import type { Violation, WorldView } from '../../engine/index.ts';
import { historyOf, type ClientHistory } from '../../history/index.ts';
import type { StoryLine } from '../../trace/index.ts';
import { ms } from '../../faults/index.ts';

/** One line for each fact of the violation that is a client operation, in time order. */
export function conflictOf(world: WorldView, { facts }: Violation): StoryLine[] {
  const history = historyOf(world);
  return facts
    .flatMap(({ text, event }): StoryLine[] => {
      if (event === undefined) return [];
      const operation = history.find(
        ({ invokeEvent, completeEvent }) => event === (completeEvent ?? invokeEvent),
      );
      if (operation === undefined) return [];
      const { invokedAt: at, invokeEvent = event } = operation;
      return [{ at, event: invokeEvent, text: `${text}, ${ending(operation)}`, details: [] }];
    })
    .toSorted((a, b) => a.at - b.at);
}

function ending({ outcome, error, completedAt }: ClientHistory[number]): string {
  if (outcome === 'ok' && completedAt !== null) return `answered at ${ms(completedAt)}`;
  return error === undefined
    ? 'not yet answered'
    : `the client gave up (${error}); it may have taken effect`;
}
