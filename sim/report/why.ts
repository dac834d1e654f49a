/** The evidence behind a story: the facts in conflict, and each event that leads to them. */
import { ms } from '../faults/index.ts';
import { causesText, cycleOf, shownLabel, type Trace } from '../trace/index.ts';
import { printable } from './story-text.ts';
import { readableIn } from './story/index.ts';

const MOST_EVENTS = 40;
const LONGEST_CYCLE = 12;

/** Empty if the trace has no violation. */
export function whyText(trace: Trace, limit = MOST_EVENTS): string {
  return printable(causesText(trace, limit, readableIn(trace)) + cycleText(trace));
}

/** For a liveness violation: the sequence of events that kept repeating. */
function cycleText(trace: Trace): string {
  const cycle = cycleOf(trace);
  if (cycle === null) return '';
  const { events, rounds, lastUs } = cycle;
  const head = `Repeating cycle (${rounds} times; the last one took ${ms(lastUs)})`;
  const shown = events.slice(0, LONGEST_CYCLE).map((event) => `  ${shownLabel(event)}`);
  const left = events.length - shown.length;
  return ['', head, ...shown, ...(left > 0 ? [`  … ${left} more`] : []), ''].join('\n');
}
