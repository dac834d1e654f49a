/** Histories are checked in batches, so a violation may be noticed long after it has happened. */
import type { Finding, WorldView } from '../engine/index.ts';
import type { History } from './operation.ts';

/** Dates a finding by the last reply among its facts, if the history up to there `isInvalid`. */
export function dated<Input, Output>(
  finding: Finding,
  history: History<Input, Output>,
  world: WorldView,
  isInvalid: (earlier: History<Input, Output>) => boolean,
): Finding {
  const { others, ...first } = finding;
  if (others !== undefined) {
    const date = (one: Finding): Finding => dated(one, history, world, isInvalid);
    return { ...date(first), others: others.map(date) };
  }
  const event = finding.facts.reduce((last, fact) => Math.max(last, fact.event ?? -1), -1);
  const at = history.find(({ completeEvent }) => completeEvent === event)?.completedAt ?? null;
  if (at === null || event >= world.eventIndex || !isInvalid(upTo(history, event))) return finding;
  return { ...finding, happened: { event, at } };
}

/** The history as it was after an event. */
function upTo<Input, Output>(
  history: History<Input, Output>,
  event: number,
): History<Input, Output> {
  return history
    .filter(({ invokeEvent = 0 }) => invokeEvent <= event)
    .map((operation) => {
      const { completeEvent = 0, output: _, error: __, ...begun } = operation;
      return completeEvent <= event ? operation : { ...begun, outcome: 'info', completedAt: null };
    });
}
