/** The story of a protocol's failure: its steps, with the facts in conflict marked. */
import type { Violation, World } from '../../engine/index.ts';
import type { StoryData, StoryLine } from '../../trace/index.ts';
import { conflictOf, type Answers } from './conflict.ts';
import { withRemark } from './marked.ts';
import { isHang, rowsOfLines, type Told } from './steps/index.ts';
import { thrownText } from './thrown.ts';

/** The report lists further facts below the story. */
const MOST_FACTS = 12;
/** The most rows of a stall's story, with its first line and the final state. */
const ROWS_OF_STALL = 45;
/** The final state of a large cluster must not take the place of the cycle. */
const LEAST_ROWS_OF_STEPS = 24;
/** Those of the remark on what the story omits. */
const ROWS_OF_OMISSION = 2;

interface Recorded {
  readonly overview: StoryData;
  /** How the nodes begin. */
  readonly start: string;
  /** Null if the overview stands for the steps. */
  readonly told: Told | null;
  /** What a stall repeats, if the overview stands for its steps. */
  readonly cycle?: readonly StoryLine[];
  readonly answers: Answers;
}

/** The rows that the first line and the final state leave to the other lines of a stall. */
export function rowsForStall(start: string, { ending }: StoryData): number {
  const fixed = [
    { text: start, details: [] },
    { ...ending, text: `final state: ${ending.text}` },
  ];
  return Math.max(LEAST_ROWS_OF_STEPS, ROWS_OF_STALL - ROWS_OF_OMISSION - rowsOfLines(fixed));
}

export function failureStory(world: World, recorded: Recorded): StoryData {
  const { overview, start, told, answers } = recorded;
  const violation = world.violation as Violation;
  const { at, event, invariant, message } = violation;
  const hangs = isHang(world);
  const omission = omissionText(told, event + 1, hangs);
  const opening = { at: 0, event: -1, events: [], text: start, details: [] };
  // A run goes on after a wrong reply until its history is checked.
  const own = told ? [opening, ...told.lines] : overviewUntil(at, recorded);
  // A whole story shows when each operation began.
  const operations = omission === null ? [] : conflictOf(world, violation, answers);
  const lines = [...own, ...operations].toSorted((a, b) => a.at - b.at);
  const text = `violation of ${invariant}: ${message}`;
  const last = { at, event, events: [], isRecap: true, text, details: [] } as const;
  const marked = told && !hangs ? withFacts(lines, violation, operations) : lines;
  const { ending } = overview;
  return {
    ...overview,
    moments: [...withPlaceOfException(marked, world), last],
    ending: {
      ...ending,
      ...(omission === null && !hangs && { isRecap: true }),
      details: omission === null ? ending.details : [...ending.details, `… ${omission}`],
    },
  };
}

/** A stall keeps the first line, its cycle, and as many of the last lines as fit. */
function overviewUntil(at: number, { overview, start, cycle }: Recorded): StoryLine[] {
  const lines = overview.moments.filter((one) => one.at <= at);
  if (cycle === undefined) return lines;
  let room = rowsForStall(start, overview) - rowsOfLines(cycle);
  const omitted = lines.findLastIndex((line, i) => i === 0 || (room -= rowsOfLines([line])) < 0);
  return [...lines.slice(0, 1), ...lines.slice(omitted + 1), ...cycle];
}

/** Null if each of the run's events is in a line. */
function omissionText(told: Told | null, events: number, hangs: boolean): string | null {
  if (told === null) return `an overview of ${events} events, without their messages and timers`;
  if (told.events === events) return null;
  // The cycle counts all its events, but only the recorded steps have lines.
  if (hangs && told.recorded < events) {
    const lines = told.isSelection ? 'are a selection from' : 'tell';
    const first = `the first ${told.recorded} events`;
    return `the lines above ${lines} ${first}; the cycle counts all ${events}`;
  }
  if (hangs && told.isSelection) return `the lines above are a selection from ${events} events`;
  const share = `${told.events} of ${events} events`;
  return `the lines above ${told.isSelection ? 'are a selection:' : 'tell the first'} ${share}`;
}

function withFacts(
  lines: readonly StoryLine[],
  violation: Violation,
  operations: readonly StoryLine[],
): readonly StoryLine[] {
  const told = new Set(operations.flatMap(({ events = [] }) => events));
  const remarks = violation.facts
    .slice(0, MOST_FACTS)
    .flatMap(({ event = -1, text }) => (event < 0 || told.has(event) ? [] : { event, text }));
  // An exception has no facts in conflict, but it has its event.
  if (remarks.length + told.size === 0 && violation.node !== null && violation.event >= 0) {
    remarks.push({ event: violation.event, text: '' });
  }
  return remarks.reduce<readonly StoryLine[]>(
    (all, remark) => withRemark(all, { ...remark, at: violation.at, mark: 'fact' }),
    lines,
  );
}

function withPlaceOfException(lines: readonly StoryLine[], world: World): readonly StoryLine[] {
  const { at, event } = world.violation as Violation;
  const text = thrownText(world);
  return text === null ? lines : withRemark(lines, { at, event, text, mark: 'fact' });
}
