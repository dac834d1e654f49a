/** What a failure is, and why: its sentence, its story, and what a reader must know beside them. */
import type { Violation } from '../engine/index.ts';
import { ms } from '../faults/index.ts';
import { noteText, widthOf, wrapped, type Style } from '../support/io/index.ts';
import type { Trace } from '../trace/index.ts';
import { earlyWarningText, firstWrongStepLine, markWrongStep } from './early-warning.ts';
import type { WrongStep } from './early-warning.ts';
import { faultModelNote } from './fault-model.ts';
import { rareText, type RareNeed } from './rare.ts';
import { formatLines, printable, storyLines } from './story-text.ts';
import { foldNames, says, type StoryData, type StoryLine } from './story/index.ts';
import { whyText } from './why.ts';

/** `explain` shows all. */
const MOST_FACTS = 12;

const IMPOSSIBLE_START = 'No run of a correct protocol reaches the state in `initial`.';

export interface Cause {
  readonly violation: Violation;
  /** The invariant's title. */
  readonly title: string | null;
  /** The scenario expects this invariant to be violated. */
  readonly isExpected: boolean;
  /** Set if the violation is only an early warning. `furtherRuns` have looked for its harm. */
  readonly warning?: { readonly furtherRuns: number | 'same' };
  /** The invariant that the same run breaks before this violation. */
  readonly firstWrongStep?: WrongStep | null;
  /** What its run has that Linux rarely shows. */
  readonly rare: readonly RareNeed[];
  readonly kept: { readonly trace: Trace } | null;
  readonly storyData: StoryData | null;
}

/**
 * `told`: a shorter run of the same failure, which the report tells in its place. `settings`: where
 * the user has written the keys of the scenario.
 */
export function causeText(
  given: Cause & { readonly told?: Partial<Cause> },
  style: Style,
  settings = 'the scenario',
): string {
  const cause = asRecorded({ ...given, ...given.told });
  const { violation, warning, firstWrongStep, isExpected, kept, storyData } = cause;
  const story = storyData && markWrongStep(storyData, firstWrongStep);
  const lines = story === null ? [] : storyLines(story).filter(({ isRecap }) => !isRecap);
  const notes = [
    story === null && firstWrongStep && firstWrongStepLine(firstWrongStep),
    kept && faultModelNote(kept.trace),
    violation.isImpossibleStart
      ? IMPOSSIBLE_START
      : warning &&
        !isExpected &&
        earlyWarningText(violation.invariant, warning.furtherRuns, settings),
  ];
  const blocks = [
    headline(cause, style) + rareText(cause.rare, style),
    formatLines(lines, style),
    factsText(cause, story?.moments ?? [], style),
    notes.map((note) => (note ? noteText(note, style) : '')).join(''),
    kept && style.isVerbose === true ? whyText(kept.trace) : '',
  ];
  return blocks.map((block) => (block === '' ? '' : `${block}\n`)).join('');
}

/** The saved run numbers its scripted requests anew, and the story has those numbers. */
function asRecorded(cause: Cause): Cause {
  const { footer, events = [] } = cause.kept?.trace ?? {};
  const recorded = footer?.violation as Violation | undefined;
  const isScripted = events.some(({ fault }) => fault?.kind === 'request');
  if (!isScripted || recorded?.invariant !== cause.violation.invariant) return cause;
  return { ...cause, violation: { ...cause.violation, facts: recorded.facts } };
}

/** A user's message may not name its rule, so the rule's title comes before it. */
function headline(cause: Cause, style: Style): string {
  const { violation, title, isExpected } = cause;
  const { invariant, message } = violation;
  const { paint } = style;
  const isNamed = title === null || message.includes(title) || !invariant.startsWith('always/');
  const sentence = printable(foldNames(isNamed ? message : `${title}: ${message}`));
  const alarm = isExpected ? paint.bold : paint.bad;
  const name = alarm(`${printable(invariant)}:`);
  return wrapped(`${alarm(paint.no)} `, `${name} ${sentence}`, widthOf(style));
}

/** What the story does not say, such as an error's stack, or where each node is stuck. */
function factsText({ violation, kept }: Cause, lines: readonly StoryLine[], style: Style): string {
  // The facts of a rule are all observed states, whether or not it has read them.
  if (violation.invariant.startsWith('always/') && kept?.trace.header.protocol === 'programs') {
    return '';
  }
  const untold = violation.facts.filter(
    ({ text }) => !lines.some((line) => line.mark && says(line, foldNames(text))),
  );
  const rows = untold.slice(0, MOST_FACTS).map(({ text, event = -1 }) => {
    const at = kept?.trace.events[event]?.at ?? violation.at;
    const time = `at ${ms(at)}`;
    const when = at === violation.at || text.includes(time) ? '' : ` (${time})`;
    return noteText(printable(foldNames(text)) + when, style);
  });
  const more = untold.length - rows.length;
  return rows.join('') + (more === 0 ? '' : `  … ${more} more facts; explain shows all\n`);
}
