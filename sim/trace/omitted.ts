/** Says what a trace leaves out because it is abridged or has reached the size limit. */
import type { TraceEnds, TraceFooter } from './format.ts';

/** False for a trace that is abridged, cut off or damaged. */
export const holdsWholeRun = ({ footer }: Pick<TraceEnds, 'footer'>): boolean =>
  footer !== null && footer.omitted === undefined;

/** Null if the trace holds its whole run. */
export function omittedText(footer: TraceFooter | null): string | null {
  if (footer?.omitted === undefined) return null;
  const { counters, omitted } = footer;
  const held = `the first ${counters.events} of ${counters.events + omitted.events} events`;
  if (omitted.whole !== undefined) return `the trace stores only ${held}`;
  const later = omitted.violated === null ? '' : `; after them, ${omitted.violated} was violated`;
  return `the trace reached its size limit and holds only ${held}${later}`;
}
