/** Makes a long run fit a page: repetitions are folded first, and only then are lines chosen. */
import { EventKind } from '../../../engine/index.ts';
import { chainTo } from '../../../trace/index.ts';
import { groupBy } from '../group-by.ts';
import { beginsLying, hasLie, withoutChangesOfBehaviour } from './lies.ts';
import { decisionsOf, effectsOf, eventsOf, isOnMessage, type Group, type Step } from './step.ts';

/** The most lines of a run that is not short. */
export const PAGE = 32;
/** Faults and milestones leave the rest of the page to the causes of the violation. */
const MOST_FAULTS = 12;
const MOST_LIES = 6;
const MOST_MILESTONES = 6;
/** A shrink that has left more events has stopped early, so most of them are routine. */
export const LONGEST_SHRUNK = 200;
/** In a run that is not shrunk, only this many of the nearest causes have a line. */
const MOST_ROUTINE_CAUSES = 5;
/** With its first line, the first wrong step and the final state, such a story has 20 rows. */
const ROWS_AMONG_LIES = 13;
/** So it has only this many milestones, faults and further lies. */
const MOST_AMONG_LIES = 2;

/** Each kind of line stands once, with its repetitions. */
export function foldCycle(groups: readonly Group[], keyOf: (group: Group) => string): Group[] {
  const kinds = groupBy(groups, (group) => [keyOf(group)]);
  return [...kinds.values()].map(([first, ...repeats]) => ({ ...(first as Group), repeats }));
}

/** A timer that fires several times in a row, and changes nothing, has one line. */
export function foldIdleTimers(all: readonly Group[], named: ReadonlySet<number>): Group[] {
  const idleKind = (group: Group): string | null => {
    const { kind, event } = group.main;
    if (kind !== EventKind.timer || effectsOf(group).length > 0 || named.has(event)) return null;
    return [kindOf(group), ...decisionsOf(group).map(({ text }) => text)].join();
  };
  const groups: Group[] = [];
  for (const group of all) {
    const last = groups.at(-1);
    const kind = idleKind(group);
    if (last === undefined || kind === null || kind !== idleKind(last)) groups.push(group);
    else groups[groups.length - 1] = { ...last, repeats: [...(last.repeats ?? []), group] };
  }
  return groups;
}

/** The rounds of a cycle differ in their numbers. */
export function kindOf(group: Group): string {
  const { kind, sender, actors, type, content, notes } = group.main;
  const words = [content, ...notes, ...effectsOf(group).flatMap(({ changes }) => changes)].join();
  return [kind, sender, actors, type, withoutNumbers(words)].join();
}

export function withoutNumbers(text: string): string {
  return text.replaceAll(/[\da-f]*\d[\da-f]*/g, '');
}

/** A search sends requests to see whether a cluster works again, which is no fault. */
export function isFault({ main }: Group): boolean {
  return main.kind === EventKind.fault && main.fault?.kind !== 'request';
}

export function hasEffect(group: Group): boolean {
  return effectsOf(group).length > 0 || decisionsOf(group).length > 0;
}

/** A loss, a duplicate, or a lie that has changed its receiver. */
export function altersMessage(group: Group): boolean {
  const kinds = group.steps.map(({ fault }) => fault?.kind);
  return kinds.includes('lie')
    ? hasEffect(group)
    : kinds.includes('lose') || kinds.includes('repeat');
}

export interface Question {
  readonly steps: readonly Step[];
  /** The events of the violation and its facts; none if the run passes. */
  readonly named: ReadonlySet<number>;
  /** Its events were chosen by a shrink or by hand, so each of them may matter. */
  readonly isShrunk: boolean;
  /** The kinds of notes that the scenario is meant to show. */
  readonly shows: readonly string[];
}

/** The facts, the last faults, lies and milestones, and then the nearest causes. */
export function choose(
  all: readonly Group[],
  { steps, named, isShrunk, shows }: Question,
): Group[] {
  const groups = withoutChangesOfBehaviour(all);
  const linesOf = linesByEvent(groups);
  const faults = groups.filter((group) => isFault(group) && !isOnMessage(group.main.fault));
  const lies = groups.filter(altersMessage);
  const milestones = groups.filter(hasMilestone);
  if (named.size === 0) {
    const notable = new Set([...faults, ...lies, ...milestones]);
    return groups.filter((group) => notable.has(group));
  }
  const causes = linesOf(nearestCauses(steps, named));
  const isRoutine = !isShrunk || steps.length > LONGEST_SHRUNK;
  const facts = linesOf(named);
  const further = [...new Set(causes)].filter((one) => isWorthALine(one) && !facts.includes(one));
  const ranked = new Set([
    ...facts,
    ...shown(groups, shows),
    ...faults.slice(-MOST_FAULTS),
    ...lies.slice(-MOST_LIES),
    ...milestones.slice(-MOST_MILESTONES),
    ...further.slice(0, isRoutine ? MOST_ROUTINE_CAUSES : undefined),
  ]);
  const kept = new Set([...ranked].slice(0, PAGE));
  return groups.filter((group) => kept.has(group));
}

/** The facts, the lies that are nearest to them, and then what else fits into a few rows. */
export function chooseAmongLies(
  all: readonly Group[],
  { steps, named, shows }: Question,
  rowsOf: (group: Group) => number,
): Group[] {
  const fits = (chosen: readonly Group[]): boolean =>
    chosen.length <= ROWS_AMONG_LIES &&
    chosen.reduce((rows, group) => rows + rowsOf(group), 0) <= ROWS_AMONG_LIES;
  if (fits(all)) return [...all];
  const groups = withoutChangesOfBehaviour(all);
  const linesOf = linesByEvent(groups);
  const causesOf = (events: Iterable<number>): Group[] =>
    [...new Set(linesOf(nearestCauses(steps, new Set(events))))].filter(isWorthALine);
  const facts = linesOf(named);
  const causes = causesOf(named);
  const lies = (facts.some(hasLie) ? facts : causes).filter(hasLie);
  // A lie in an election may do its harm much later.
  const milestones = groups.filter(hasMilestone).slice(-MOST_AMONG_LIES).toReversed();
  const withTheirLies = milestones.flatMap((group) => [
    ...causesOf([group.main.event])
      .filter(hasLie)
      .slice(0, facts.some(hasLie) ? 0 : 1),
    group,
  ]);
  const faults = groups.filter((group) => isFault(group) && !isOnMessage(group.main.fault));
  const kept = new Set([
    ...facts,
    ...shown(groups, shows),
    ...groups.filter(({ main }) => beginsLying(main)),
    ...lies.slice(0, 1),
  ]);
  const ranked = [
    ...withTheirLies,
    ...lies.slice(1, 1 + MOST_AMONG_LIES),
    ...faults
      .filter((group) => !hasLie(group))
      .toReversed()
      .slice(0, MOST_AMONG_LIES),
    ...causes.slice(0, facts.length + MOST_ROUTINE_CAUSES),
  ];
  for (const group of ranked) if (!kept.has(group) && fits([...kept, group])) kept.add(group);
  return groups.filter((group) => kept.has(group));
}

function linesByEvent(groups: readonly Group[]): (events: Iterable<number>) => Group[] {
  const lineOf = new Map(groups.flatMap((group) => eventsOf(group).map((event) => [event, group])));
  return (events) => [...events].flatMap((event) => lineOf.get(event) ?? []);
}

export function hasMilestone({ steps }: Group): boolean {
  return steps.some(({ isMilestone }) => isMilestone);
}

function isWorthALine(group: Group): boolean {
  return group.main.kind !== EventKind.disk || hasEffect(group);
}

/** The last line with each of these kinds of notes. */
export function shown(groups: readonly Group[], kinds: readonly string[]): Group[] {
  const decides = (group: Group, kind: string): boolean =>
    decisionsOf(group).some((note) => note.kind === kind);
  return kinds.flatMap((kind) => groups.findLast((group) => decides(group, kind)) ?? []);
}

function nearestCauses(steps: readonly Step[], named: ReadonlySet<number>): number[] {
  const latest = new Map<string | undefined, number>();
  const previous = steps.map(({ actors: [actor], event }) => {
    const before = latest.get(actor) ?? -1;
    latest.set(actor, event);
    return before;
  });
  const roots = [...named].filter((event) => event < steps.length);
  return chainTo(roots, [], (event) => {
    const { cause, effects, isForged = false } = steps[event] as Step;
    // A false vote or acknowledgement changes only a count, which no line shows.
    return { cause, previous: previous[event] ?? -1, changesState: effects.length > 0 || isForged };
  });
}
