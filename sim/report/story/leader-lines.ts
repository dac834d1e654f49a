/** Tells a change of leader in one line, with its reason below it. */
import type { World } from '../../engine/index.ts';
import { list, ms } from '../../faults/index.ts';
import type { StoryLine } from '../../trace/index.ts';
import type { Attempt, Elections, Leader } from './elections.ts';
import { byName, count, epochNumber, epochWord, LARGE, namedEpoch, some } from './format.ts';
import type { NodeNote } from './notes.ts';
import { isHang, restates } from './steps/index.ts';
import { groupBy } from './group-by.ts';

/** Of the elections between two faults, the first show the pattern, and the last the result. */
const FIRST_SHOWN = 3;
const LEAST_FOLDED = 2;

export function leaderLines(
  world: World,
  { won, attempts }: Elections,
  notes: readonly NodeNote[],
  shows: readonly string[],
): StoryLine[] {
  const epochs = new Set(won.map(({ epoch }) => epoch));
  // A node that does not know that a term was won may still campaign in it.
  const lost = attempts.filter(({ epoch, isCandidate }) => isCandidate && !epochs.has(epoch));
  const begun = new Map(lost.toReversed().map(({ epoch, event }) => [epoch, event]));
  const lostBefore = groupBy(lost, ({ epoch }) => [
    won.find(({ event }) => event > (begun.get(epoch) ?? 0)),
  ]);
  // A violation of safety may have its cause in any of the elections.
  const mayFold = world.violation === null || isHang(world);
  const series = [...groupBy(won, ({ period }) => [period]).values()]
    .map((leaders) => leaders.slice(FIRST_SHOWN, -1))
    .filter(({ length }) => mayFold && length >= LEAST_FOLDED);
  const folded = new Set(series.flat());
  const lines = won.flatMap((leader, i) => {
    if (folded.has(leader)) return [];
    const failed = lostBefore.get(leader);
    const reasons = [
      ...handOver(world, won[i - 1], leader, attempts),
      ...(failed ? [`earlier elections had no winner (${spanText(world, failed, won)})`] : []),
    ];
    const { end } = leader;
    const election = lineAt(leader, electionText(world, leader), reasons.join('; '));
    if (end === undefined || endsWith(leader, won[i + 1])) return [election];
    const note = notes.find((one) => one.event === end.event && restates(one, 'role'));
    if (note && shows.includes(note.kind)) return [election];
    return [election, lineAt(end, `${leader.name} ${note?.text ?? endText(world, leader, end)}`)];
  });
  const open = lostBefore.get(undefined);
  if (open) {
    const names = namesOf(open);
    const times = open.length > names.length ? ` (${count(open.length, 'attempt')})` : '';
    const text = `no node wins ${spanText(world, open, won)}: ${list(names)} stood for election`;
    lines.push(lineAt(open.at(-1) as Attempt, text + times));
  }
  return [...lines, ...series.map((leaders) => seriesLine(world, leaders))];
}

function lineAt({ at, event }: Pick<Leader, 'at' | 'event'>, text: string, why = ''): StoryLine {
  return { at, event, text, details: why === '' ? [] : [why] };
}

function namesOf(attempts: readonly Attempt[]): string[] {
  return [...new Set(attempts.map(({ name }) => name))].sort(byName);
}

function electionText(world: World, { name, role, epoch, voters, electorate }: Leader): string {
  const text = `${name} becomes ${role} of ${namedEpoch(world, epoch)}`;
  const votes = `${voters.length} of ${electorate} votes (${voters.toSorted(byName).join(' ')})`;
  return voters.length === 0 ? text : `${text}, with ${votes}`;
}

/** Whether the election of `next` tells that a later epoch has deposed this leader. */
function endsWith({ epoch, end }: Leader, next: Leader | undefined): boolean {
  if (end === undefined || next === undefined) return false;
  return end.epoch > epoch && next.epoch > epoch && end.period <= next.period;
}

/** The nodes that timed out, and what became of earlier leaders. A crash has its own line. */
function handOver(
  world: World,
  old: Leader | undefined,
  next: Leader,
  attempts: readonly Attempt[],
): string[] {
  if (old === undefined) return [];
  const end = endsWith(old, next) ? old.end : undefined;
  const cause = end && end.event < next.event ? end : next;
  const timeouts = attempts.filter(
    ({ epoch, event, isTimeout }) =>
      isTimeout && epoch > old.epoch && epoch <= cause.epoch && event <= cause.event,
  );
  const stale = next.rivals
    .filter((rival) => rival.epoch < next.epoch && !(end && rival === old))
    .map(({ name, epoch }) => `${name} still leads ${namedEpoch(world, epoch)}`);
  const leaders = next.rivals.length === 1 ? 'two' : next.rivals.length + 1;
  const fates = [
    end && `${old.name} ${cause === end ? 'stepped down at' : 'also leads until'} ${ms(end.at)}`,
    stale.length > 0 && `${some(stale)}, so ${leaders} nodes lead`,
  ].filter((text) => typeof text === 'string');
  const hasCrashed = old.end === undefined && fates.length === 0;
  if (hasCrashed || timeouts.length === 0) return fates;
  return [`${some(namesOf(timeouts))} timed out`, ...fates];
}

function endText(world: World, { name, epoch }: Leader, end: NonNullable<Leader['end']>): string {
  if (end.sender === undefined || end.epoch <= epoch) return 'steps down';
  const later = namedEpoch(world, end.epoch);
  const how = end.sender === name ? `moves to ${later}` : `learns of ${later} from ${end.sender}`;
  return `${how} and steps down`;
}

/**
 * `terms 2 to 9, 11`. There may be thousands of ballots, with gaps, so only a winner ends a span.
 */
function spanText(world: World, attempts: readonly Attempt[], won: readonly Leader[]): string {
  const epochs = [...new Set(attempts.map(({ epoch }) => epoch))].sort((a, b) => a - b);
  const spans = groupBy(epochs, (epoch) => [won.filter((one) => one.epoch < epoch).length]);
  const texts = [...spans.values()].map(([first = 0, ...later]) =>
    [first, ...later.slice(-1)].map((epoch) => epochNumber(world, epoch)).join(' to '),
  );
  return `${epochWord(world.protocol)}${epochs.length > 1 ? 's' : ''} ${texts.join(', ')}`;
}

/** `3 more elections are won: n1 (terms 4 and 6) and n3 (term 5)` */
function seriesLine(world: World, leaders: readonly Leader[]): StoryLine {
  const winners = [...groupBy(leaders, ({ name }) => [name])].map(([name, own]) => {
    const epochs = own.map(({ epoch }) => epochNumber(world, epoch));
    const word = `${epochWord(world.protocol)}${own.length > 1 ? 's' : ''}`;
    return `${name} (${word} ${some(epochs, LARGE)})`;
  });
  const text = `${leaders.length} more elections are won: ${some(winners, LARGE)}`;
  return lineAt(leaders[0] as Leader, text);
}
