/** Tells a stall: the steps that lead to it, and then its cycle. */
import { EventKind, type World } from '../../../engine/index.ts';
import { isMemberCheck } from '../../../progress/index.ts';
import type { StoryLine } from '../../../trace/index.ts';
import { groupBy } from '../group-by.ts';
import { isCommand, isDeliveredCommand, withSubmissions } from './commands.ts';
import { goesOn, type Cycle } from './cycle.ts';
import { cycleLine, risingEpochs } from './cycle-text.ts';
import { fold } from './fold.ts';
import { withDecidingFields, withDistinctWrites } from './inputs.ts';
import { withoutChangesOfBehaviour } from './lies.ts';
import { altersMessage, foldCycle, foldIdleTimers, hasEffect, hasMilestone } from './long-run.ts';
import { isFault, kindOf, LONGEST_SHRUNK, PAGE, shown, withoutNumbers } from './long-run.ts';
import { rowsOfLines } from './rows.ts';
import { effectsOf, eventsOf, isOnMessage, type Group, type Step } from './step.ts';
import { linesByGroup, linesOf, withOverdueTimers, type Circumstances, type Told } from './tell.ts';

/** These leave the other rows to the changes that have led to the stall. */
const MOST_FAULTS = 8;
const MOST_LOSSES = 6;
/** A message that is sent only once may have been lost in this way, which changes no state. */
const MOST_AT_DOWN_NODES = 3;
const MOST_MILESTONES = 3;
const MOST_STUCK_NODES = 3;
/** However many steps the shrink has kept, those after them get this many rows. */
const LEAST_FURTHER_ROWS = 6;

type Lines = ReadonlyMap<Group, readonly StoryLine[]>;

interface Stall extends Pick<Circumstances, 'shows' | 'overdue' | 'isShrunk'> {
  readonly hasSchedule: boolean;
  readonly cycle: Cycle;
  /** The most rows of all its lines, unless those that it must have take more. */
  readonly rows: number;
}

export function tellStall(world: World, all: readonly Step[], stall: Stall): Told {
  const { shows, overdue, cycle, rows } = stall;
  const steps = withSubmissions(withDistinctWrites(withDecidingFields(world, all)));
  const repeated = cycleLines(world, cycle, steps);
  const inCycle = new Set(repeated.flatMap(({ events = [] }) => events));
  const folded = fold(steps, new Set());
  const calm = startOfCalm(folded, world);
  // Of the notes that the scenario is meant to show, the first of each kind keeps its marked line.
  const marked = shown(folded.slice(calm).toReversed(), shows);
  const passing = passingChanges(folded.slice(calm));
  const lastOnes = lastChangesOfStuckNodes(folded, world);
  const isRepetition = (group: Group): boolean =>
    !lastOnes.includes(group) &&
    inCycle.has(group.main.event) &&
    !passing.has(group) &&
    !hasMilestone(group) &&
    !marked.includes(group);
  const before = foldIdleTimers(folded.slice(0, calm), new Set());
  const news = folded.slice(calm).filter((group) => !isRepetition(group));
  const after = foldCycle(news, (one) =>
    lastOnes.includes(one) ? `${one.main.event}` : kindOf(one),
  );

  const room = rows - rowsOfLines(withOverdueTimers(repeated, overdue, world));
  const groups = [...before, ...after];
  const fits = (all: Lines): boolean => rowsOfLines([...all.values()].flat()) <= room;
  // Further steps say more than the places in the source do.
  const plain: Lines = new Map(groups.map((group) => [group, linesOf(group, shows)]));
  const isLast = ({ main }: Group): boolean => lastOnes.some((one) => one.main === main);
  const needed = new Set([...keptByShrink(groups, stall), ...groups.filter(isLast)]);
  const chosen = fits(plain) ? groups : fitting(needed, ranked(before, after, shows), plain, room);
  const isSelection = chosen.length < groups.length;
  const placed = fits(plain) ? linesByGroup(groups, shows) : plain;
  const lines = fits(placed) ? placed : plain;
  const told = chosen.flatMap((group) => lines.get(group) ?? []);
  const events = folded.slice(calm).filter(isRepetition).flatMap(eventsOf);
  return {
    lines: [
      ...withOverdueTimers(told, overdue, world),
      ...repeated.map((line) => ({ ...line, events })),
    ],
    events: chosen.flatMap(eventsOf).length + (repeated.length === 0 ? 0 : events.length),
    recorded: steps.length,
    isSelection,
  };
}

/** The line of a stall's cycle, or none if nothing repeats. `steps` may be only its beginning. */
export function cycleLines(world: World, cycle: Cycle, steps: readonly Step[]): StoryLine[] {
  const repetitions = cycle
    .repeatedUntil(world.violation?.at ?? world.now)
    .filter(({ last }) => world.nodes[last.actor]?.status !== 'down');
  const line = cycleLine(world, repetitions, steps.slice(cycle.firstEvent));
  if (line === null) return [];
  return [{ ...line, details: [...line.details, ...risingEpochs(world, cycle.epochsAtCalm)] }];
}

/** The lines whose kind of change is rare or soon stops, even if their message repeats. */
function passingChanges(calm: readonly Group[]): Set<Group> {
  const changing = calm.filter((group) => effectsOf(group).length > 0);
  const kinds = groupBy(changing, (group) => [
    withoutNumbers(effectsOf(group)[0]?.changes.join() ?? ''),
  ]);
  const endUs = calm.at(-1)?.main.at ?? 0;
  const isPassing = (same: readonly Group[]): boolean =>
    !goesOn(same.length, same.at(-1)?.main.at ?? 0, calm[0]?.main.at ?? 0, endUs);
  return new Set([...kinds.values()].filter(isPassing).flat());
}

/** The first line after the faults. A check that sends commands begins with the first of them. */
function startOfCalm(groups: readonly Group[], { violation }: World): number {
  const faultsEnd = groups.findLastIndex(isFault) + 1;
  if (!isMemberCheck(violation?.invariant ?? '')) return faultsEnd;
  const command = groups.findIndex((group, i) => i >= faultsEnd && isCommand(group));
  return Math.max(faultsEnd, command);
}

/** The failure needs each of these, even if it changes nothing that a node shows. */
function keptByShrink(groups: readonly Group[], { isShrunk, hasSchedule, cycle }: Stall): Group[] {
  if (!isShrunk) return [];
  // A saved schedule ends its own steps with a fault, even if there is nothing to heal.
  const before = groups.filter(({ main }) => main.event < cycle.firstEvent);
  if (hasSchedule && cycle.firstEvent <= LONGEST_SHRUNK) return before;
  return before.filter((one) => isFault(one) && !isOnMessage(one.main.fault)).slice(-PAGE);
}

/** A running node that has stopped changing has often gone wrong in its last change. */
function lastChangesOfStuckNodes(groups: readonly Group[], { nodes }: World): Group[] {
  const halfUs = (groups.at(-1)?.main.at ?? 0) / 2;
  const lastOf = (id: string): Group | undefined =>
    groups.findLast((group) => effectsOf(group).some(({ who }) => who === id));
  const running = nodes.filter(({ status }) => status !== 'down');
  return [...new Set(running.flatMap(({ id }) => lastOf(id) ?? []))]
    .filter(({ main }) => main.at <= halfUs)
    .toSorted((a, b) => a.main.event - b.main.event)
    .slice(0, MOST_STUCK_NODES);
}

/** The last faults, losses and milestones, and then the changes nearest to the faults' end. */
function ranked(
  before: readonly Group[],
  after: readonly Group[],
  shows: readonly string[],
): Set<Group> {
  const all = withoutChangesOfBehaviour([...before, ...after]);
  const last = (isWanted: (group: Group) => boolean, most: number): Group[] =>
    all.filter(isWanted).slice(-most).toReversed();
  const isChange = (group: Group): boolean =>
    hasEffect(group) || group.main.kind === EventKind.request;
  return new Set([
    ...shown(all, shows),
    ...last((group) => isFault(group) && !isOnMessage(group.main.fault), MOST_FAULTS),
    ...last(altersMessage, MOST_LOSSES),
    ...before.filter(({ main }) => main.isLost === true).slice(-MOST_AT_DOWN_NODES),
    ...last(hasMilestone, MOST_MILESTONES),
    ...after.filter(isDeliveredCommand).slice(0, 1),
    ...[...before.toReversed(), ...after].filter(isChange),
  ]);
}

/** All of `needed`, and the first of `wanted` that still fit, in the order of `lines`. */
function fitting(
  needed: ReadonlySet<Group>,
  wanted: Iterable<Group>,
  lines: Lines,
  rows: number,
): Group[] {
  const rowsOf = (group: Group): number => rowsOfLines(lines.get(group) ?? []);
  const kept = new Set(needed);
  const used = [...needed].reduce((sum, group) => sum + rowsOf(group), 0);
  let room = Math.max(rows - used, LEAST_FURTHER_ROWS);
  for (const group of wanted) {
    if (kept.has(group) || rowsOf(group) > room) continue;
    room -= rowsOf(group);
    kept.add(group);
  }
  return [...lines.keys()].filter((group) => kept.has(group));
}
