/** Follows the row or id in question through the requests and transactions that touched it. */
import { ms } from '../../faults/index.ts';
import type { Line, Rate } from './timeline.ts';
import { groupBy } from '../../report/story/index.ts';

/** A request with all that was sent for it; or a transaction or command that has no request. */
type Work = Line[];

export interface Clues {
  /** What the violation names. */
  readonly named: ReadonlySet<string>;
  /** The events of the violation and of its facts. */
  readonly events: ReadonlySet<number>;
}

const SCORE = { failing: 190, race: 180, related: 160 };
/** Only the latest are compared with each other. */
const MOST_CALLS = 1000;
const MOST_RELATED = 3;
const RETURNS_NO_DATA = /^(?:[ps]?(?:un)?subscribe|watch)\b/i;

const rootOf = (line: Line): Line => (line.request === undefined ? line : rootOf(line.request));
/** A program that serves no request acts through its connection. */
const actorOf = ({ request, sender }: Line) => request ?? sender;
const isWrite = ({ touch }: Line) => touch?.isWrite === true;

/** For each message, the work of which it is a part. */
export function worksOf(lines: readonly Line[]): Map<Line, Work> {
  const messages = lines.filter(({ kind }) => kind === 'message');
  const works = groupBy(messages, (line) => [rootOf(line.transaction?.[0] ?? line)]);
  return new Map([...works.values()].flatMap((work) => work.map((line) => [line, work])));
}

/** Returns whether it has chosen a request to a service. */
export function followValues(lines: readonly Line[], clues: Clues, rate: Rate): boolean {
  const works = worksOf(lines);
  const calls = lines.filter(({ touch }) => touch !== undefined).slice(-MOST_CALLS);
  const latest = calls.toReversed();
  const isFailing = ({ inputs, replied }: Line) =>
    [...inputs, replied?.event ?? -1].some((event) => clues.events.has(event));
  const failing = latest.filter((call) => works.get(call)?.some(isFailing));
  const related = latest.filter(
    (call) =>
      call.hasWritten && !failing.includes(call) && failing.some((one) => overlap(one, call)),
  );
  const isSuspect = (call: Line) =>
    failing.includes(call) || call.touch?.keys.some((key) => clues.named.has(key));
  const races = latest.flatMap((call) => (isWrite(call) && raceBefore(call, calls)) || []);
  const race = races.find(({ read, write }) => isSuspect(read) || isSuspect(write)) ?? races[0];
  if (race !== undefined) remarkMissedWrite(race.read, race.missed);
  const chosen: [readonly Line[], number][] = [
    [failing, SCORE.failing],
    [Object.values(race ?? {}), SCORE.race],
    [related.slice(0, MOST_RELATED), SCORE.related],
  ];
  for (const [some, score] of chosen) {
    for (const line of some.flatMap((call) => works.get(call) ?? [])) {
      line.isFollowed = true;
      rate(line, score);
    }
  }
  return chosen.some(([some]) => some.some(({ request }) => request !== undefined));
}

/** Adds the remark only if the read returns data, and the write has surely changed that data. */
function remarkMissedWrite(read: Line, missed: Line): void {
  if (RETURNS_NO_DATA.test(read.quotes[0] ?? '') || !overlap(read, missed)) return;
  const isRead = (place: string): boolean => read.touch?.places.includes(place) === true;
  const write = missed.provenWrites?.find(({ places }) => places.some(isRead));
  if (write !== undefined) read.remark ??= `does not see the ${write.verb} at ${ms(missed.at)}`;
}

/** The read on which a write relies, if that has missed a write of someone else. */
function raceBefore(write: Line, calls: readonly Line[]) {
  const earlier = calls.filter((call) => call.order < write.order && overlap(write, call));
  const read = earlier.findLast((call) => actorOf(call) === actorOf(write));
  // A read that has waited for a lock is ordered by the server.
  if (read === undefined || isWrite(read) || read.isTrouble === true) return null;
  const missed = earlier.findLast(
    // A write counts from the end of its transaction.
    (call) => call.hasWritten && (call.transaction?.at(-1) ?? call).order > read.order,
  );
  return missed === undefined || actorOf(missed) === actorOf(write)
    ? null
    : { read, missed, write };
}

/** Whether two calls may touch the same row or key. */
function overlap({ touch: a }: Line, { touch: b }: Line): boolean {
  if (!a || !b || !a.places.some((place) => b.places.includes(place))) return false;
  return a.keys.length === 0 || b.keys.length === 0 || a.keys.some((key) => b.keys.includes(key));
}
