/** Chooses and shortens the steps of a schedule whose run passes. */
import { EventKind } from '../../../engine/index.ts';
import { BACKTRACKING } from '../notes.ts';
import { fold } from './fold.ts';
import { foldCycle, hasEffect, kindOf, PAGE } from './long-run.ts';
import { decisionsOf, effectsOf, eventsOf, isOnMessage, type Group, type Step } from './step.ts';

/** A schedule of up to this many events is always told by its steps. */
const SHORT_SCHEDULE = 80;
/** Up to this many lines, nothing is left out or counted. */
const MOST_WHOLE = 12;
/** Fewer rounds of a repetition keep their own numbers. */
const LEAST_ROUNDS = 3;

/** Null if the schedule is too long to be told by its steps. */
export function scheduleGroups(steps: readonly Step[], shows: readonly string[]): Group[] | null {
  // A timer that the schedule lets run out has a line when it fires.
  const told = steps
    .filter(({ fault }) => fault?.kind !== 'expire')
    .map((step) => plain(step, steps));
  const all = fold(told, new Set()).map(withoutFields);
  if (all.length <= MOST_WHOLE) return all;
  const news = withoutIdle(all, steps);
  const groups = foldRounds(news, kindOf);
  if (groups.length <= PAGE) return groups;
  if (steps.length > SHORT_SCHEDULE) return null;
  // A long schedule that states its point can do without the steps that only lead there.
  return foldRounds(news, messageType).filter((group) => shows.length === 0 || acts(group, shows));
}

/** False for a message or timer that changes nothing, or only looks for the end of a log. */
function acts(group: Group, shows: readonly string[]): boolean {
  const { kind, notes, server, decisions } = group.main;
  if ((kind !== EventKind.message && kind !== EventKind.timer) || notes.length > 0) return true;
  const backtracks = decisions.some(
    (one) => BACKTRACKING.includes(one.kind) && !shows.includes(one.kind),
  );
  return backtracks ? server?.before.leads === true : hasEffect(group);
}

/**
 * The line of a partition has said which messages it loses. That a message is late matters only if
 * nothing comes of it, but a lie is always called one.
 */
function plain(step: Step, steps: readonly Step[]): Step {
  const effects = step.effects.filter((effect) => effect.isCut !== true && !('isDetail' in effect));
  const isLie = steps[step.cause]?.fault?.kind === 'lie';
  const keepsNotes = isLie || effects.length + step.decisions.length === 0;
  return { ...step, effects, notes: keepsNotes ? step.notes : [] };
}

/** Messages of one type are alike at all nodes. So are all that lead only to a note. */
function messageType(group: Group): string {
  const { kind, type, isMilestone } = group.main;
  if (kind !== EventKind.message || isMilestone) return kindOf(group);
  const isOnlyNoted = effectsOf(group).length === 0 && hasEffect(group);
  return isOnlyNoted ? '' : `${type} ${hasEffect(group)}`;
}

/** What a message has changed says more than its fields do. */
function withoutFields(group: Group): Group {
  const { main } = group;
  const isTold = main.kind === EventKind.message && hasEffect(group);
  return isTold ? { ...group, main: { ...main, content: '' } } : group;
}

/**
 * Leaves out the messages and timers that change nothing and lead to nothing. An early reply stays,
 * because it counts towards the quorum that a later reply to the same broadcast completes.
 */
function withoutIdle(groups: readonly Group[], steps: readonly Step[]): Group[] {
  const roundOf = ({ type, actors, cause }: Step): string =>
    [type, actors, steps[cause]?.cause].join();
  const causes = new Set<number>();
  const rounds = new Set<string>();
  const kept: Group[] = [];
  for (const group of groups.toReversed()) {
    const { main } = group;
    const isMessage = main.kind === EventKind.message;
    const mayBeIdle = isMessage || main.kind === EventKind.timer || main.kind === EventKind.disk;
    const leadsOn = rounds.has(roundOf(main)) || eventsOf(group).some((one) => causes.has(one));
    if (mayBeIdle && !leadsOn && !hasEffect(group)) continue;
    kept.push(group);
    if (!isMessage && main.kind !== EventKind.response) continue;
    rounds.add(roundOf(main));
    for (const { cause } of group.steps) causes.add(cause);
  }
  return kept.toReversed();
}

/** Folds what repeats between two faults. Each request and each kind of note keeps a line. */
function foldRounds(groups: readonly Group[], keyOf: (group: Group) => string): Group[] {
  const periods: Group[][] = [[]];
  for (const group of groups) {
    const { fault } = group.main;
    if (fault && !isOnMessage(fault)) periods.push([]);
    periods.at(-1)?.push(group);
  }
  const withDecisions = (group: Group): string =>
    [keyOf(group), ...new Set(decisionsOf(group).map(({ kind }) => kind))].join();
  const cycles = periods.flatMap((period) => foldCycle(period, withDecisions));
  const folded = cycles.flatMap(({ repeats = [], ...first }): Group[] => {
    const isCycle = repeats.length + 1 >= LEAST_ROUNDS && first.main.kind !== EventKind.request;
    return isCycle ? [{ ...first, repeats }] : [first, ...repeats];
  });
  return folded.toSorted((a, b) => a.main.event - b.main.event);
}
