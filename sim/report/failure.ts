/**
 * The report section with the violated invariant, the conflicting facts and the chain of causes.
 */
import {
  beforeText,
  cycleOf,
  explainWithin,
  hasTellingStates,
  leftOutText,
  shownLabel,
  momentOf,
  whenText,
  type Trace,
  type TraceEvent,
} from '../trace/index.ts';
import { printable } from './story-text.ts';
import type { Style } from '../support/io/index.ts';
import { foldNames, type StoryData } from './story/index.ts';
import { familyOf, ms } from '../faults/index.ts';

/** The number of facts shown, and of events from the chain; `schism explain` shows all. */
const SHOWN = 12;
/** A protocol's run of up to `SHORT_RUN` events is shrunk or scripted, and gets a page. */
const SHORT_RUN = 100;
const PAGE = 40;

/**
 * Empty if there is no violation. `isWanted` means that the scenario expects it, so it is not shown
 * in red. `isMinimal`: each event is needed, so a short run is listed whole.
 */
export function failureText(
  trace: Trace,
  isWanted: boolean,
  { paint, io }: Style,
  storyData: StoryData | null = null,
  { hasHeadline = false, isMinimal = false } = {},
): string {
  const { header, events } = trace;
  const limit = hasTellingStates(header) && events.length <= SHORT_RUN ? PAGE : SHOWN;
  const abridged = explainWithin(trace, limit);
  if (abridged === null) return '';
  const found = abridged.explanation;
  const { violation } = found;
  const isWhole = isMinimal && events.length <= limit;
  const chain = isWhole ? events.map(({ index }) => index) : found.chain;
  const alarm = isWanted ? paint.bold : paint.bad;
  const where = violation.node === null ? '' : ` (${violation.node})`;
  const moment = momentOf(trace, violation);
  const marks = new Map<number, string>(moment === 'event' ? [[violation.event, 'here']] : []);
  const facts = violation.facts.slice(0, SHOWN).map(({ text, event: index }, i) => {
    const event = index === undefined ? undefined : events[index];
    if (event !== undefined) marks.set(event.index, `fact ${i + 1}`);
    const when = event === undefined ? '' : `  (event ${event.index}, ${ms(event.at)})`;
    return `    ${i + 1}  ${printable(foldNames(text))}${when}`;
  });
  if (violation.facts.length > SHOWN) facts.push(`    … ${violation.facts.length - SHOWN} more`);
  const shown = isWhole ? chain : abridged.shown;
  const width = Math.max(...shown.map((index) => ms((events[index] as TraceEvent).at).length), 0);
  const room = io.out.isTty ? Math.max(40, io.out.columns - width - 24) : 200;
  const lines = shown.map((index) => {
    const event = events[index] as TraceEvent;
    const label = printable(shownLabel(event));
    const text = label.length > room ? `${label.slice(0, room - 1)}…` : label;
    const mark = marks.get(index);
    const end = mark === undefined ? '' : paint.warn(`   ← ${mark}`);
    return `    ${String(index).padStart(5)}  ${ms(event.at).padStart(width)}  ${text}${end}`;
  });
  const leftOut = leftOutText(chain, shown);
  // A story lists SQL statements in the server's order, which makes the chain redundant.
  const hasChain = storyData?.moments.some(({ statement }) => statement !== undefined) !== true;
  const earlier = leftOut === null ? [] : [`           ${leftOut}`];
  return [
    alarm(
      `  ${violation.invariant} violated ${whenText(violation, moment)}, ` +
        `${ms(violation.at)}${where}`,
    ),
    ...(hasHeadline ? [] : [`    ${printable(foldNames(violation.message))}`]),
    ...byzantineNote(trace),
    ...(facts.length === 0 ? [] : ['', '  Facts in conflict', ...facts]),
    ...(hasChain
      ? ['', `  Why  (${beforeText(trace, { ...found, chain })})`, ...earlier, ...lines]
      : []),
    ...cycleLines(trace),
    '',
  ].join('\n');
}

/**
 * Without this note, a Byzantine fault that breaks these protocols would look like a bug in them.
 */
function byzantineNote({ header: { protocol }, events }: Trace): string[] {
  if (protocol !== 'raft' && protocol !== 'multi-paxos') return [];
  if (!events.some(({ fault }) => fault && familyOf(fault.kind) === 'liars')) return [];
  return [
    `    Note: ${protocol} does not promise to tolerate Byzantine nodes; pbft does.`,
    '    Lies break it even if it has no bug.',
  ];
}

/** For a liveness violation: the sequence of events that kept repeating. */
function cycleLines(trace: Trace): string[] {
  const cycle = cycleOf(trace);
  if (cycle === null) return [];
  const { events, rounds, lastUs } = cycle;
  const head = `  Repeating cycle (${rounds} times; the last one took ${ms(lastUs)})`;
  const shown = events.slice(0, SHOWN).map((event) => `    ${printable(shownLabel(event))}`);
  const left = events.length - shown.length;
  return ['', head, ...shown, ...(left > 0 ? [`    … ${left} more`] : [])];
}
