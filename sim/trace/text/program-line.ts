/** An event's effects on a program: its output, its observed state and its exit. */
import type { Change, TraceEvent } from '../format.ts';
import { valueText } from './format.ts';

/** `logs "ready"`, `state holding: true`, `exits: Error: enough`. */
export function programWords({ logs = [], changes = [] }: TraceEvent): string[] {
  const printed = logs.flatMap(({ event: { event, context } }) =>
    event === 'printed' ? [`logs ${valueText(context?.['text'])}`] : [],
  );
  return [...printed, ...changes.flatMap(changeWords)];
}

function changeWords({ patches }: Change): string[] {
  return patches.flatMap(({ op, path, value }) => {
    const [, field, name] = path;
    if (field === 'ended' && value !== null) return [endWords(value)];
    if (field !== 'shown' || op === 'remove') return [];
    if (name !== undefined) return [`state ${path.slice(2).join('.')}: ${valueText(value)}`];
    const all = Object.entries(value ?? {});
    return all.map(([one, shown]) => `state ${one}: ${valueText(shown)}`);
  });
}

function endWords(end: unknown): string {
  const { code = 0, error } = (end ?? {}) as { code?: number; error?: string };
  return error === undefined ? `exits with code ${code}` : `exits: ${error.split('\n', 1)[0]}`;
}
