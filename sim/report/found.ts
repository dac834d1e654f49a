/** The report of a failure that a search has found or a shrink has made: one for all callers. */
import { OPERATIONS_END, type Violation } from '../engine/index.ts';
import { list } from '../faults/index.ts';
import { number, quoted, table, type Style } from '../io/index.ts';
import type { Shrunk } from '../shrink/index.ts';
import { count, type Tale } from '../story/index.ts';
import type { Trace } from '../trace/index.ts';
import { failureText } from './failure.ts';
import { taleText } from './tale.ts';

export interface Reported {
  readonly violation: Violation;
  /** The sentence of the invariant. */
  readonly title: string | null;
  /** The scenario expects this invariant to be violated. */
  readonly isExpected: boolean;
  readonly hasPrograms: boolean;
  /** Null when the run came from a trace. */
  readonly found: { readonly run: number; readonly arm: string } | null;
  /** Null when the run could not be repeated for shrinking. */
  readonly shrunk: Shrunk | null;
  /** Set when the result is a timeline: its faults before and after the shrink. */
  readonly faults: { readonly before: number; readonly after: number } | undefined;
  /** Of a Maelstrom test: its requests before and after the shrink. */
  readonly requests?: { readonly before: number; readonly after: number } | undefined;
  /** After its steps all faults end and time passes. */
  readonly endsFaultFree: boolean;
  /** The lengths of all failures that were shrunk. */
  readonly lengths: readonly number[];
  /** What it needs that the scenario leaves open: `max_entries: 1`. */
  readonly tunedOptions: readonly string[];
  /** The harsh behaviours of the machine that it needs, one line for each occasion. */
  readonly machine: readonly string[];
  /** Null when no scenario leads to the violation. */
  readonly kept: { readonly trace: Trace; readonly hasSchedule: boolean } | null;
  readonly tale: Tale | null;
}

export interface KeptPaths {
  /** Null when no scenario alone leads to the violation. */
  readonly scenario: string | null;
  readonly trace: string;
  /** Null when the viewer is not built. */
  readonly page: string | null;
}

/** What was violated and why. */
export function causeText(reported: Reported, style: Style): string {
  const { violation, kept, tale, hasPrograms, faults, isExpected } = reported;
  if (kept === null) return `${headline(reported)}\n`;
  const story = tale === null ? '' : `${taleText(tale, style)}\n`;
  // The story of a timed run of programs is complete. A schedule also needs its order of events.
  if (hasPrograms && faults !== undefined && tale !== null) {
    return `${headline(reported)}\n\n${story}${factsText(violation)}`;
  }
  return `${story}${failureText(kept.trace, isExpected, style, tale)}\n`;
}

/** How it was found and shrunk. */
export function shrinkText(reported: Reported): string {
  const { found, kept, lengths, tunedOptions, violation } = reported;
  const lines = [
    shrunkLine(reported),
    found && `Found in run ${number(found.run + 1)} (${found.arm})`,
    lengths.length > 1 && `Lengths of ${lengths.length} violations: ${lengths.join(' ')}`,
    kept?.hasSchedule === false && 'No scenario: a schedule cannot name all steps of the trace',
    tunedOptions.length > 0 && `Needs ${list(tunedOptions)}, which the scenario leaves open`,
    ...reported.machine.map((need) => `Needs ${need}`),
    reported.endsFaultFree && 'After these steps, time passes without faults',
    violation.invariant.startsWith('eventually/') &&
      'If the programs wait for long timeouts, raise `duration`',
    violation.invariant === OPERATIONS_END &&
      `If the call may take this long, raise \`duration\` or \`skip\` ${OPERATIONS_END}`,
    kept === null && 'No trace: no scenario repeats this run',
  ];
  return lines.map((line) => (line ? `  ${line}\n` : '')).join('');
}

export interface ShrinkProgress {
  /** Events before, and now. */
  readonly before: number;
  readonly now: number;
  readonly replays: number;
}

export function shrinkProgressText({ before, now, replays }: ShrinkProgress): string {
  return `shrinking: ${count(before, 'event')} → ${now}  ${number(replays)} tries`;
}

/** Where the files are, and commands that are ready to be copied. */
export function keptText({ scenario, trace, page }: KeptPaths, { call }: Style): string {
  const path = quoted(trace);
  const rows = [
    ['Trace', trace],
    ['Scenario', scenario],
    ['Page', page],
    ['Replay', `${call} replay ${path}`],
    ['Explain', `${call} explain ${path}`],
    ['Test', scenario && `${call} trace export --format vitest ${path}`],
  ] as const;
  return table(rows.flatMap(([name, text]) => (text === null ? [] : [[name, text] as const])));
}

/** The message of a user's rule may not say which rule it is. */
function headline({ violation: { invariant, message }, title }: Reported): string {
  const isNamed = title === null || message.includes(title) || !invariant.startsWith('always/');
  return isNamed ? message : `${title}: ${message}`;
}

/** What a story leaves out: the stack of an error, the operations that contradict each other. */
function factsText({ invariant, facts }: Violation): string {
  if (invariant.startsWith('always/') || facts.length === 0) return '';
  return `${facts.map(({ text }) => `${text.replaceAll(/^/gm, '  ')}\n`).join('')}\n`;
}

function shrunkLine({ shrunk, faults, requests, endsFaultFree }: Reported): string {
  if (shrunk === null) return 'Not shrunk: the run could not be repeated from its events';
  const { before, steps, replays, isMinimal } = shrunk;
  const events = requests
    ? `${requests.before} → ${count(requests.after, 'request')}`
    : `${before} → ${count(steps.length, 'event')}`;
  const injected = faults && `${faults.before} → ${count(faults.after, 'fault')}`;
  // A hang may need no event at all, only time.
  const what = injected
    ? injected + (steps.length === 0 && !requests ? '' : `, ${events}`)
    : events;
  const noStep = endsFaultFree ? 'it needs only time' : 'it is so in the first state';
  const none = faults ? 'it fails without any fault' : noStep;
  const each = faults ? 'each fault is needed' : 'each of them is needed';
  const least = (faults?.after ?? steps.length) === 0 ? none : each;
  const tries = `${number(replays)} ${replays === 1 ? 'try' : 'tries'}`;
  return `Shrunk ${what} (${tries}); ${isMinimal ? least : 'stopped early'}`;
}
