/** Turns the steps of a run into the lines of its story. */
import { isEventual, type World } from '../../../engine/index.ts';
import { ms } from '../../../faults/index.ts';
import type { StoryLine } from '../../../trace/index.ts';
import { BACKTRACKING, noteLines, type NodeNote } from '../notes.ts';
import type { OverdueTimer } from './delays.ts';
import { fold } from './fold.ts';
import { withDecidingFields, withDistinctWrites } from './inputs.ts';
import { choose, chooseAmongLies, foldIdleTimers, PAGE } from './long-run.ts';
import { isRaft } from './readers.ts';
import { restates, withoutRestated } from './restated.ts';
import { decisionsOf, effectsOf, eventsOf, type Group, type Step } from './step.ts';
import { sourceText, textOf } from './text.ts';

/** A run of up to this many events is told whole, however many lines that takes. */
export const SHORT_RUN = 64;
const MOST_OVERDUE = 3;
/** These refusals of Raft can cause only a hang, and the fields of their messages explain them. */
const HARMLESS: readonly string[] = [...BACKTRACKING, 'log-behind'];

export interface Told {
  readonly lines: readonly StoryLine[];
  /** How many events the lines stand for. */
  readonly events: number;
  /** How many of the run's first events were recorded as steps. */
  readonly recorded: number;
  /** Lines were chosen among more. */
  readonly isSelection: boolean;
}

export function isHang({ violation, config }: World): boolean {
  const invariant = config.invariants.find(({ id }) => id === violation?.invariant);
  return invariant !== undefined && isEventual(invariant);
}

/** What is known about a run beside its steps. */
export interface Circumstances {
  /** The kinds of notes that the scenario is meant to show. */
  readonly shows: readonly string[];
  readonly hasRandomLies: boolean;
  readonly isShrunk: boolean;
  readonly overdue: readonly OverdueTimer[];
}

/** The lines of a run that has no stall. */
export function tell(world: World, all: readonly Step[], circumstances: Circumstances): Told {
  const { violation } = world;
  const { shows, hasRandomLies, isShrunk, overdue } = circumstances;
  // A run goes on after a wrong reply until its history is checked.
  const last = violation?.event ?? world.eventIndex;
  const steps = withDistinctWrites(withDecidingFields(world, all.slice(0, last + 1)));
  const facts = violation?.facts.flatMap(({ event }) => event ?? []) ?? [];
  const named = new Set(violation === null ? [] : [...facts, last]);
  const isRoutine = ({ kind, event }: NodeNote): boolean =>
    HARMLESS.includes(kind) && !named.has(event) && !shows.includes(kind);
  const told = isRaft(world)
    ? steps.map((step) => ({ ...step, decisions: step.decisions.filter((one) => !isRoutine(one)) }))
    : steps;
  let groups = foldIdleTimers(fold(told, named), named);
  const question = { steps, named, isShrunk, shows };
  const { length } = groups;
  if (hasRandomLies) {
    groups = chooseAmongLies(groups, question, (group) => rowsOf(group, shows, facts));
  } else if (last >= SHORT_RUN && length > PAGE) {
    groups = choose(groups, question);
  }
  const lines = [...linesByGroup(groups, shows).values()].flat();
  return {
    lines: withOverdueTimers(lines, overdue, world),
    events: groups.flatMap(eventsOf).length,
    recorded: steps.length,
    isSelection: groups.length < length,
  };
}

export function linesByGroup(
  groups: readonly Group[],
  shows: readonly string[],
): Map<Group, StoryLine[]> {
  // The latest comes first, so that one replay of a node serves all its lines.
  const sources = groups.toReversed().map(sourceText).toReversed();
  return new Map(groups.map((group, i) => [group, linesOf(group, shows, sources[i])]));
}

export function withOverdueTimers(
  given: readonly StoryLine[],
  overdue: readonly OverdueTimer[],
  { violation, now }: World,
): StoryLine[] {
  const lines = [...given];
  if (violation === null) return lines;
  const involved = violation.facts.flatMap(({ node }) => node ?? []);
  const isInvolved = ({ node }: OverdueTimer): boolean =>
    involved.length === 0 || involved.includes(node);
  for (const timer of overdue.filter(isInvolved).slice(0, MOST_OVERDUE)) {
    const place = lines.findLastIndex(({ at }) => at <= timer.deadline) + 1;
    lines.splice(place, 0, overdueLine(timer, now));
  }
  return lines;
}

/** The line of a group, with its notes below it. A note that `shows` names has a marked line. */
export function linesOf(group: Group, shows: readonly string[], source = ''): StoryLine[] {
  const { at, event } = group.main;
  const events = eventsOf(group).toSorted((a, b) => a - b);
  // What led to a regular election is routine, and would read as its result here.
  const told = decisionsOf(group).filter(
    (note) => group.voters === undefined || note.event >= event || shows.includes(note.kind),
  );
  const later = (group.repeats ?? [])
    .flatMap(decisionsOf)
    .filter(({ kind }) => shows.includes(kind));
  const notes = noteLines([...told.map((note) => ({ ...note, at })), ...later], shows);
  const steps = group.steps.map((step) => {
    const said = step.decisions.filter((one) => notes.some(({ text }) => text.includes(one.text)));
    const effects = step.effects.map((effect) => withoutRestated(effect, said));
    return { ...step, effects: effects.filter(({ changes }) => changes.length > 0) };
  });
  // Below the line, such a note would seem to follow the changes that it has led to.
  const early = [effectsOf(group)[0]?.subjects?.[0] ?? '', 'dropped entries'];
  const isEarly = told.some((note) => early.some((subject) => restates(note, subject)));
  const isSingle = notes.length === 1 && later.length === 0 && group.voters === undefined;
  const lead = isEarly && isSingle ? notes.shift() : undefined;
  const text = textOf({ ...group, steps }, lead?.text) + source;
  const details = notes.flatMap((note) => (note.mark ? [] : note.text));
  const shown = notes.filter(({ mark }) => mark);
  const before = shown.filter((note) => group.voters !== undefined && (note.event ?? 0) < event);
  const after = shown.filter((note) => !before.includes(note));
  const placed = (note: StoryLine): StoryLine => ({ ...note, event, events: [] });
  const line = { ...lead, at, event, events, text, details };
  return [...before.map(placed), line, ...after.map(placed)];
}

/** Each note and each fact stands below its line. */
function rowsOf(group: Group, shows: readonly string[], facts: readonly number[]): number {
  const events = eventsOf(group);
  const own = facts.filter((event) => events.includes(event));
  return linesOf(group, shows).reduce((rows, { details }) => rows + 1 + details.length, own.length);
}

/** A search may hold a timer back without any fault, so no other line would show it. */
function overdueLine({ node, name, deadline }: OverdueTimer, end: number): StoryLine {
  const delay = ms(end - deadline);
  const text = `${node}'s ${name} timer is due, but has still not fired ${delay} later`;
  return { at: deadline, events: [], text, details: [] };
}
