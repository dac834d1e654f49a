/** How a failure was found and shrunk, and where its files are. Commands and tests share it. */
import type { Violation } from '../engine/index.ts';
import { list } from '../faults/index.ts';
import { noteText, number, quoted, table, type Style } from '../support/io/index.ts';
import type { Shrunk } from '../shrink/steps/index.ts';
import { count, type FullStory } from './story/index.ts';
import type { Trace } from '../trace/index.ts';
import type { WrongStep } from './early-warning.ts';
import type { Cause } from './failure.ts';
import type { WriteUpPaths } from './markdown/files.ts';
import { printable, storyJson, storyLines } from './story-text.ts';

export interface Reported extends Cause {
  readonly failsBy: 'events' | 'faults';
  /** Null when the run came from a trace. */
  readonly found: {
    readonly run: number;
    readonly runsMade?: number;
    readonly strategy: string;
  } | null;
  /** The regression file that has led to it. */
  readonly regressionFile?: string | undefined;
  /** Null when the run could not be repeated for shrinking. */
  readonly shrunk: Shrunk | null;
  /** The message of an error that has ended the shrink. */
  readonly shrinkError?: string | undefined;
  /** For a timed run: the number of faults before and after shrinking. */
  readonly faults: { readonly before: number; readonly after: number } | undefined;
  /** The scenario has a timeline or random faults, which `faults` does not count. */
  readonly hasOwnFaults?: boolean;
  /** For a Maelstrom test: the number of requests before and after shrinking. */
  readonly requests?: { readonly before: number; readonly after: number } | undefined;
  readonly nodes?: { readonly before: number; readonly after: number } | undefined;
  /** After the last step, all faults end and time passes. */
  readonly endsFaultFree: boolean;
  /** A check of progress has failed, and passes if the run goes on for longer. */
  readonly passesWithMoreTime?: boolean;
  /** The lengths of all failures that were shrunk. */
  readonly lengths: readonly number[];
  /** Options that the failure needs and that the scenario does not set: `max_entries: 1`. */
  readonly tunedOptions: readonly string[];
  /** The adverse machine behaviours that the failure needs, one line per occurrence. */
  readonly machine: readonly string[];
  /** Null if the run could not be recorded, which is a bug of Schism. */
  readonly kept: { readonly trace: Trace; readonly hasSchedule: boolean } | null;
  readonly storyData: FullStory | null;
  /** It also fails with fewer faults or a milder machine, but in more events than were found. */
  readonly hasLongerWithLess?: boolean;
  /** The run that the report tells, if it is not `kept`. */
  readonly told?: Told;
}

/** A shorter run with the same violation, in which nodes and messages may be slow. */
export interface Told {
  readonly violation: Violation;
  readonly shrunk: Shrunk;
  readonly kept: { readonly trace: Trace; readonly hasSchedule: boolean };
  readonly storyData: FullStory;
  readonly firstWrongStep: WrongStep | null;
}

export interface ArtifactPaths extends WriteUpPaths {
  /** Null if only the trace, and no scenario, reproduces the violation. */
  readonly scenario: string | null;
  readonly trace: string;
  /** Null when the viewer is not built. */
  readonly page: string | null;
  /** The files of the run that is told, if that is another one. */
  readonly told?: ArtifactPaths;
  /** The trace from which `shrink` continues, if the shrink stopped early. */
  readonly unfinished?: string;
  /** What can say whether the failure is still there. Absent if the trace has no violation. */
  readonly checkedBy?: 'replay' | { readonly test: string };
}

/** The story in `causeText`, for JSON output. */
export function toldStory(reported: Reported): string[] | null {
  const { storyData } = reported.told ?? reported;
  return storyData && storyJson(storyLines(storyData));
}

/** For JSON output: the run that the story tells, or null if that is the saved one. */
export function toldJson({ told }: Reported, paths: ArtifactPaths | null) {
  if (told === undefined) return null;
  return {
    events: told.shrunk.steps.length,
    minimal: told.shrunk.isMinimal,
    trace: paths?.told?.trace ?? null,
    scenario: paths?.told?.scenario ?? null,
  };
}

/** The harsh behaviours of the machine that the failure needs, for the terminal and the page. */
export function needLines({ machine, shrunk, hasLongerWithLess }: Reported): string[] {
  // A shrink that was cut short has not tried to remove every behaviour.
  const isOpen = shrunk?.isMinimal === false || hasLongerWithLess === true;
  return [...new Set(machine.map((need) => `${isOpen ? 'May need' : 'Needs'} ${need}`))];
}

const ABOUT_NEEDS =
  'Real machines do this at times. `machine: { NAME: false }` rules a behaviour out';

/** How it was found and shrunk. */
export function shrinkText(reported: Reported, style: Style): string {
  const { found, kept, lengths, tunedOptions, told, regressionFile } = reported;
  const { isVerbose = false } = style;
  const strategy = isVerbose ? ` (strategy: ${found?.strategy})` : '';
  const sentences = [
    found &&
      !regressionFile &&
      `Found in run ${number(found.runsMade ?? found.run + 1)}${strategy}`,
    shrunkLine(reported, isVerbose),
    told && toldLine(told),
    tunedOptions.length > 0 &&
      `Needs ${list(tunedOptions)}: the search varies the options that a scenario does not set`,
  ];
  const lines = [
    `${sentences.filter(Boolean).join('. ')}.`,
    isVerbose &&
      lengths.length > 1 &&
      `Lengths of ${lengths.length} violations: ${lengths.join(' ')}`,
    kept?.hasSchedule === false && 'No .yaml saved: only the trace reproduces this run',
    ...needLines(reported),
    reported.machine.length > 0 && ABOUT_NEEDS,
    reported.passesWithMoreTime === true &&
      'The run passes with more time: set `recoveryTime` (in a scenario: `recovery_time`)',
    kept === null &&
      'No trace saved: the failure is real, but the missing trace is a bug of Schism',
  ];
  const notes = lines.map((line) => (line ? noteText(line, style) : ''));
  return foundAgainText(regressionFile) + notes.join('');
}

/** Empty without a file. The line is not folded, because a path may have spaces. */
export function foundAgainText(regressionFile: string | undefined): string {
  return regressionFile === undefined ? '' : `  Found again by ${printable(regressionFile)}\n`;
}

/** Empty unless the shrink has stopped early. */
export function continueText({ unfinished }: ArtifactPaths, { call }: Style): string {
  if (unfinished === undefined) return '';
  return table([['Continue', `${call} shrink ${quoted(unfinished)}`]]);
}

export interface ShrinkProgress {
  /** The number of events before shrinking. */
  readonly before: number;
  readonly now: number;
  readonly replays: number;
}

export function shrinkProgressText({ before, now, replays }: ShrinkProgress): string {
  return `shrinking: ${count(before, 'event')} → ${now}  ${number(replays)} tries`;
}

/** The report, and commands that are ready to copy. Without a bug to fix, it offers a replay. */
export function keptText(paths: ArtifactPaths, style: Style, hasFix = true): string {
  const { checkedBy: _, ...files } = paths;
  return hasFix ? filesText(paths, style) + recheckText(paths, style) : filesText(files, style);
}

/** The command that says whether the bug of a trace is still there. */
export function recheckCommand(trace: string, { call }: Style): string {
  return `${call} replay ${quoted(trace)} --lenient`;
}

/** The row that says how to learn whether the bug is still there. */
function recheckText(paths: ArtifactPaths, style: Style): string {
  const { checkedBy, told = paths } = paths;
  if (checkedBy === undefined) return '';
  const how =
    checkedBy === 'replay' ? recheckCommand(told.trace, style) : `run ${checkedBy.test} again`;
  return table([['Check fix', how]]);
}

function filesText(paths: ArtifactPaths, style: Style): string {
  const { call, isVerbose } = style;
  const { scenario, trace, told, checkedBy } = paths;
  const showsReplay = checkedBy === undefined || isVerbose === true;
  const shown = told ?? paths;
  const further = [
    ['Trace', trace],
    ['Scenario', scenario],
    ['Markdown', shown.markdown ?? null],
    ['Logs', shown.log ?? null],
    ['Explain', `${call} explain ${quoted(shown.trace)}`],
    ['Test', scenario && `${call} trace export --format vitest ${quoted(trace)}`],
  ] as const;
  const rows = [
    ['Report', shown.page ?? shown.markdown ?? null],
    ['Replay', showsReplay ? `${call} replay ${quoted(shown.trace)}` : null],
    ...(isVerbose === true ? further : []),
  ] as const;
  const files = table(
    rows.flatMap(([name, text]) => (text === null ? [] : [[name, text] as const])),
  );
  return told !== undefined && isVerbose === true ? files + noteText(TWO_RUNS, style) : files;
}

const TWO_RUNS =
  'Report, Markdown, Logs, Replay and Explain show the shortest run. ' +
  'Trace, Scenario and Test have a run of the same failure in which no event is delayed.';

const STOPPED = 'stopped early, so a shorter run may exist';

const ROUGH = '; a shorter run may exist';

function toldLine({ shrunk: { steps, isMinimal, variant, foundIn } }: Told): string {
  const cluster = variant.nodes < foundIn.nodes ? ` on ${count(variant.nodes, 'node')}` : '';
  const result = isMinimal ? '' : `; ${STOPPED}`;
  const events = count(steps.length, 'event');
  return `Shortest run: ${events}${cluster}, if events may be delayed${result}`;
}

function shrunkLine(reported: Reported, isVerbose: boolean): string {
  const { shrunk, faults, hasOwnFaults, requests, endsFaultFree, hasLongerWithLess } = reported;
  if (reported.shrinkError !== undefined)
    return `Not shrunk: the shrinker failed with ${printable(reported.shrinkError)}`;
  if (shrunk === null) return 'Not shrunk: the run could not be reproduced from its events';
  if (shrunk.isKept === true) return 'Not shrunk again';
  const { before, steps, replays, isMinimal, isRough = false } = shrunk;
  if (endsFaultFree && before === 0) return 'The stall needs no particular order of events';
  // The steps of a hang end at its last fault, but its run goes on.
  const after = (faults && reported.kept?.trace.events.length) ?? steps.length;
  // A run with fewer or simpler faults can have more events.
  const change = faults && after > before ? 'in a run of' : `${before} →`;
  const length = `${change} ${count(after, 'event')}${endsFaultFree ? ' before the stall' : ''}`;
  const events = requests ? `${requests.before} → ${count(requests.after, 'request')}` : length;
  const hadNone = faults?.before === 0 && faults.after === 0 && after <= before;
  const injected = faults && !hadNone && `${faults.before} → ${count(faults.after, 'fault')}`;
  // A hang may need no event at all, only time.
  const what = injected
    ? injected + (steps.length === 0 && !requests ? '' : `, ${events}`)
    : events;
  const noStep = endsFaultFree
    ? 'it needs no particular order of events'
    : 'the initial state already violates it';
  const noFault = hasOwnFaults ? "the scenario's own faults suffice" : 'it fails without any fault';
  const none = faults ? noFault : noStep;
  const eachFault = hasLongerWithLess
    ? 'a longer run may need fewer'
    : `each fault is needed${isRough ? ' with this seed and timing' : ''}`;
  const each = faults ? eachFault : 'each event is needed';
  const least = (faults?.after ?? steps.length) === 0 ? none : each;
  const tries = `${number(replays)} ${replays === 1 ? 'try' : 'tries'}`;
  const result = isMinimal ? `${least}${isRough ? ROUGH : ''}` : STOPPED;
  const { nodes } = reported;
  const cluster =
    nodes && nodes.after < nodes.before ? `, ${nodes.before} → ${count(nodes.after, 'node')}` : '';
  if (isVerbose) return `Shrunk ${what}${cluster} (${tries}); ${result}`;
  const isUsual = isMinimal && least === each && !hasLongerWithLess;
  return `Shrunk ${what}${cluster}${isUsual ? '' : `; ${isMinimal ? least : STOPPED}`}`;
}
