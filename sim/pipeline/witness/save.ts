/** Saves and tells a witness. */
import { aside } from '../../engine/index.ts';
import { changed, draftOf, subjectOf, tryChanged, type Subject } from '../../load/run/index.ts';
import { recorderOf } from '../../history/index.ts';
import { setting } from '../../scenario/index.ts';
import { runScenario } from '../../trace/index.ts';
import { list } from '../../faults/index.ts';
import { formatStory, printable, replayStory, storyJson, storyLines } from '../../report/index.ts';
import { count } from '../../report/story/index.ts';
import { noteText, number, quoted, table, widthOf, wrapped } from '../../support/io/index.ts';
import type { Style } from '../../support/io/index.ts';
import { recordWholeRun, type Failure } from '../../play/index.ts';
import { tunedOptionsIn } from '../find/tuning.ts';
import { beside, type Place } from '../save/place.ts';
import { writeArtifacts } from '../save/save.ts';
import { doubtsAtGoal, goalsOf } from './goals.ts';
import { shrinkWitness } from './shrink.ts';
import type { Witness } from './witness.ts';

export interface Saving {
  /** The user's subject, in which a goal is no violation. */
  readonly subject: Subject;
  /** That of the test's own files. */
  readonly place: Place;
  readonly style: Style;
  readonly isOutOfTime: () => boolean;
}

/** `found` is a run of a subject from `seeking`. */
export async function saveWitness(
  found: Failure,
  run: number | null,
  { subject, place, style, isOutOfTime }: Saving,
): Promise<Witness> {
  const { invariant: goal, message: title } = found.violation;
  const about = {
    goal,
    title,
    run,
    foundEvents: found.steps.length,
    doubts: doubtsAtGoal(found.violation),
  };
  const { file, catalogue } = subject;
  const shortest = await shrinkWitness(found, isOutOfTime);
  const passing =
    shortest && titled(subjectOf(draftOf(shortest.subject), file, catalogue), headingOf(about));
  const kept =
    passing && aside(() => recordWholeRun(allowingStandstill(passing, found.seed), found.seed));
  if (shortest === null || kept === null) return { ...about, saved: null };
  const storyData = aside(() => replayStory(kept.bytes, catalogue));
  const index = goalsOf(subject).findIndex(({ id }) => id === goal);
  const own = beside(place, index === 0 ? 'witness' : `witness-${index + 1}`);
  const saved = {
    events: kept.trace.events.length,
    isMinimal: shortest.isMinimal,
    tunedOptions: tunedOptionsIn(found.subject, kept.text),
    storyData,
    paths: writeArtifacts({ ...kept, storyData, writeUp: null }, own, style),
  };
  return { ...about, saved };
}

function headingOf({ title, doubts }: Pick<Witness, 'title' | 'doubts'>): string {
  return `${doubts.length === 0 ? 'reached' : 'reached by a rule that may be wrong'}: ${title}`;
}

/** Adds the goal to the scenario's name, which is the heading of its page. */
function titled(subject: Subject, heading: string): Subject {
  const name = [draftOf(subject).at('name'), heading].filter(Boolean).join(' · ');
  return tryChanged(subject, setting({ name })) ?? subject;
}

/** A witness may end before any client has its answer, which would make its run inconclusive. */
function allowingStandstill(subject: Subject, seed: string): Subject {
  const { world } = runScenario(subject.prepare(seed));
  const isUnserved = world.clients.length > 0 && recorderOf(world)?.outcomes().ok === 0;
  return isUnserved ? changed(subject, setting({ expect: 'standstill' })) : subject;
}

export function witnessText(witness: Witness, style: Style): string {
  const { paint, call } = style;
  const { storyData, paths } = witness.saved ?? {};
  const mark = witness.doubts.length === 0 ? paint.good(paint.yes) : paint.warn(paint.open);
  const rows = [
    ['Report', paths?.page],
    ['Scenario', paths?.scenario],
    ['Replay', paths && `${call} replay ${quoted(paths.trace)}`],
  ] as const;
  const blocks = [
    wrapped(`${mark} `, printable(headingOf(witness)), widthOf(style)),
    ...witness.doubts.map(({ message }) => noteText(`warning: ${printable(message)}`, style)),
    storyData ? formatStory(storyData, style) : '',
    noteText(originText(witness), style) +
      table(rows.flatMap(([name, text]) => (text ? [[name, text] as const] : []))),
  ];
  return blocks.map((block) => block && `${block}\n`).join('');
}

function originText({ run, foundEvents, saved }: Witness): string {
  const found = run === null ? 'Found on a shortest path' : `Found in run ${number(run + 1)}`;
  if (saved === null) return `${found}. No trace saved: no scenario reproduces this run.`;
  const { events, isMinimal, tunedOptions } = saved;
  const change = events < foundEvents ? `Shrunk ${foundEvents} →` : 'It has';
  const sentences = [
    found,
    `${change} ${count(events, 'event')}${isMinimal ? '' : '; a shorter run may exist'}`,
    tunedOptions.length > 0 && `Uses ${list(tunedOptions)}, which the scenario does not set`,
  ];
  return `${sentences.filter(Boolean).join('. ')}.`;
}

/** A short run that reaches a `sometimes` rule or `shows`. */
export interface WitnessSummary {
  /** The rule's id, or `shows`. */
  readonly goal: string;
  readonly title: string;
  readonly events: number;
  readonly story: readonly string[] | null;
  readonly scenario: string | null;
  readonly trace: string | null;
  /** Why the rule may be wrong, such as a field that no node has. Absent if there is no doubt. */
  readonly doubts?: readonly string[];
}

export function witnessSummary({
  goal,
  title,
  foundEvents,
  saved,
  doubts,
}: Witness): WitnessSummary {
  return {
    goal,
    title,
    events: saved?.events ?? foundEvents,
    story: saved?.storyData ? storyJson(storyLines(saved.storyData)) : null,
    scenario: saved?.paths?.scenario ?? null,
    trace: saved?.paths?.trace ?? null,
    ...(doubts.length > 0 && { doubts: doubts.map(({ message }) => message) }),
  };
}
