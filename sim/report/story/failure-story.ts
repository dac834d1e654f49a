/** The story of a protocol's failure: its steps, with the facts in conflict marked. */
import type { Violation, World } from '../../engine/index.ts';
import type { StoryData, StoryLine } from '../../trace/index.ts';
import { conflictOf, type Answers } from './conflict.ts';
import { count } from './format.ts';
import { withRemark } from './marked.ts';
import type { Steps } from './steps/index.ts';

/** A longer run has not been shrunk. Its overview stands for its steps, unless it is a hang. */
export const MOST_STEPS = 1000;
/** The report lists further facts below the story. */
const MOST_FACTS = 12;

interface Recorded {
  readonly overview: StoryData;
  /** How the nodes begin. */
  readonly start: string;
  readonly steps: Steps;
  readonly answers: Answers;
}

export function failureStory(world: World, recorded: Recorded): StoryData {
  const { overview, start, steps, answers } = recorded;
  const violation = world.violation as Violation;
  const { at, event, invariant, message } = violation;
  const told = steps.tell();
  const hasSteps = event < MOST_STEPS || told.isHang;
  const isWhole = hasSteps && told.omitted === 0;
  const opening = { at: 0, event: -1, events: [], text: start, details: [] };
  // A run goes on after a wrong reply until its history is checked.
  const own = hasSteps ? [opening, ...told.lines] : overview.moments.filter((one) => one.at <= at);
  // A whole story shows when each operation began.
  const operations = isWhole ? [] : conflictOf(world, violation, answers);
  const lines = [...own, ...operations].toSorted((a, b) => a.at - b.at);
  const text = `violation of ${invariant}: ${message}`;
  const last = { at, event, events: [], isRecap: true, text, details: [] } as const;
  const isSafety = hasSteps && !told.isHang;
  const marked = isSafety ? withFacts(lines, violation, operations) : lines;
  const why = hasSteps
    ? `${count(told.omitted, 'event')} of ${event + 1} are not shown; the lines above are a selection`
    : `of ${count(event + 1, 'event')}, only faults, leaders and lost entries are shown`;
  const { ending } = overview;
  return {
    ...overview,
    moments: [...marked, last],
    ending: {
      ...ending,
      ...(isWhole && isSafety && { isRecap: true }),
      details: isWhole ? ending.details : [...ending.details, `… ${why}`],
    },
  };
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
