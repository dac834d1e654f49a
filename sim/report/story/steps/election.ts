/**
 * Folds a Raft election into one line, if it goes by the book. An election that does not may be the
 * bug, so each of its messages keeps its line.
 */
import { EventKind } from '../../../engine/index.ts';
import { byName } from '../format.ts';
import { dependsOn, joined } from './order.ts';
import { droppedEntries, type Server } from './server.ts';
import { isUnusual, type Group } from './step.ts';

type Change = { readonly before: Server; readonly now: Server };

/** `isNamed`: the violation names an event of this line, so the line stays. */
export function foldElections(all: readonly Group[], isNamed: (group: Group) => boolean): Group[] {
  let groups: Group[] = [];
  for (const group of all) {
    const election = electionWonIn(groups, group);
    if (election === null) {
      groups.push(group);
      continue;
    }
    const moving: Group[] = [];
    const staying: Group[] = [];
    for (const one of groups.toReversed()) {
      const mayMove = election.parts.includes(one) && !isNamed(one) && !isUnusual(one);
      const isFree = mayMove && !staying.some((later) => dependsOn(later, one));
      (isFree ? moving : staying).push(one);
    }
    const line = { ...joined([...moving, group], group.main), voters: election.voters };
    groups = [...staying.toReversed(), line];
  }
  return groups;
}

interface Election {
  readonly voters: readonly string[];
  /** Its timeout, its requests and its earlier replies. */
  readonly parts: readonly Group[];
}

function electionWonIn(groups: readonly Group[], last: Group): Election | null {
  const won = changeOf(last);
  if (won === null || !won.now.leads || won.before.leads) return null;
  const candidate = last.main.actors[0] as string;
  const own = groups.filter(({ main }) => main.actors.includes(candidate));
  const start = own.findLastIndex((one) => (changeOf(one)?.before.epoch ?? -1) !== won.now.epoch);
  const [candidacy, ...earlier] = own.slice(Math.max(start, 0));
  if (candidacy === undefined || won.before.epoch !== won.now.epoch) return null;
  if (!earlier.every(keepsLog) || !keepsLog(candidacy)) return null;
  const replies = [...earlier, last];
  const votes = replies.map(({ main }) => groups.find((one) => hasEvent(one, main.cause)));
  const isVote = (vote: Group | undefined): vote is Group =>
    vote !== undefined &&
    hasEvent(candidacy, vote.main.cause) &&
    isRegularVote(vote, candidate, won.before);
  if (!votes.every(isVote) || replies.some(isUnusual)) return null;
  const voters = [...new Set([candidate, ...votes.map(({ main }) => main.actors[0] as string)])];
  const isMajority = (all: readonly string[]): boolean =>
    2 * all.filter((node) => voters.includes(node)).length > all.length;
  if (voters.length <= votes.length || !won.before.electorates.every(isMajority)) return null;
  const timeout = candidacy.main.kind === EventKind.timer ? [candidacy] : [];
  const quietVotes = votes.filter((vote) => changeOf(vote)?.before.leads !== true);
  return { voters: voters.toSorted(byName), parts: [...timeout, ...quietVotes, ...earlier] };
}

function isRegularVote(vote: Group, name: string, candidate: Server): boolean {
  const change = changeOf(vote);
  if (change === null || vote.main.kind !== EventKind.message || !keepsLog(vote)) return false;
  const { before, now } = change;
  const isFree = before.epoch < now.epoch || before.vote === null;
  const newer = before.last.term - candidate.last.term || before.last.index - candidate.last.index;
  return now.vote === name && now.epoch === candidate.epoch && isFree && newer <= 0;
}

function keepsLog(group: Group): boolean {
  const change = changeOf(group);
  if (change === null) return false;
  const { before, now } = change;
  const changed = [...droppedEntries(before, now), ...droppedEntries(now, before)];
  const hasLosses = group.steps.some(({ effects }) => effects.length > 1);
  return changed.length === 0 && before.decided === now.decided && !hasLosses;
}

function changeOf({ steps }: Group): Change | null {
  const changes = steps.flatMap(({ server }) => server ?? []);
  const [first] = changes;
  return first === undefined ? null : { before: first.before, now: (changes.at(-1) as Change).now };
}

function hasEvent({ steps }: Group, event: number): boolean {
  return steps.some((step) => step.event === event);
}
