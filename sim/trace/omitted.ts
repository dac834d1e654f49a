/** Says what a trace leaves out because it is abridged or has reached the size limit. */
import type { TraceFooter } from './format.ts';

/** Null if the trace holds its whole run. */
export function omittedText(footer: TraceFooter | null): string | null {
  if (footer?.omitted === undefined) return null;
  const { counters, omitted } = footer;
  const held = `the first ${counters.events} of ${counters.events + omitted.events} events`;
  if (omitted.whole !== undefined) return `the trace stores only ${held}`;
  const later = omitted.violated === null ? '' : `; after them, ${omitted.violated} was violated`;
  return `the trace reached its size limit and holds only ${held}${later}`;
}
