/** Follows the row or id in question through the requests and transactions that touched it. */
import { ms } from '../../faults/index.ts';
import type { Rate } from './provenance.ts';
import type { Line } from './timeline.ts';
import { groupBy, wordsOf } from './words.ts';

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
const MOST_WORKS = 400;
const MOST_RELATED = 3;

const rootOf = (line: Line): Line => (line.request === undefined ? line : rootOf(line.request));
const isWrite = ({ touch }: Line) => touch?.isWrite === true;

/** For each message, the work of which it is a part. */
export function worksOf(lines: readonly Line[]): Map<Line, Work> {
  const messages = lines.filter(({ kind }) => kind === 'message');
  const works = groupBy(messages, (line) => [rootOf(line.transaction?.[0] ?? line)]);
  return new Map([...works.values()].flatMap((work) => work.map((line) => [line, work])));
}

/** Returns whether it has chosen a request to a service. */
export function followValues(lines: readonly Line[], clues: Clues, rate: Rate): boolean {
  const latest = [...new Set(worksOf(lines).values())]
    .filter((work) => work.some(({ touch }) => touch !== undefined))
    .slice(-MOST_WORKS)
    .reverse();
  const isFailing = ({ inputs, repliedIn = -1 }: Line) =>
    [...inputs, repliedIn].some((event) => clues.events.has(event));
  const failing = latest.filter((work) => work.some(isFailing));
  const touched = failing.flat();
  const namings = groupBy(latest, (work) =>
    [...new Set(work.flatMap(wordsOf))].filter((word) => clues.named.has(word)),
  );
  // A word says more the fewer works have it.
  const [named = []] = [...namings.values()].sort((a, b) => a.length - b.length);
  const related = latest.filter(
    (work) =>
      !failing.includes(work) &&
      work.some((one) => isWrite(one) && touched.some((other) => overlap(one, other))),
  );
  const races = latest.flatMap((work) => latest.flatMap((other) => raceOf(work, other) ?? []));
  const suspects = new Set([...failing, ...named]);
  const race = races.find(({ works }) => works.some((work) => suspects.has(work))) ?? races[0];
  if (race !== undefined) {
    const [verb = 'write'] = /^\w+/.exec(race.write.quotes[0] ?? '') ?? [];
    race.read.remark ??= `does not see the ${verb} at ${ms(race.write.at)}`;
  }
  const chosen: [readonly Work[], number][] = [
    [failing, SCORE.failing],
    [race?.works ?? [], SCORE.race],
    [named.slice(0, MOST_RELATED), SCORE.related],
    [related.slice(0, MOST_RELATED), SCORE.related],
  ];
  for (const [works, score] of chosen) {
    works.forEach((work, age) => {
      for (const line of work) {
        line.isFollowed = work.length > 1;
        rate(line, score - age);
      }
    });
  }
  return chosen.some(([works]) => works.flat().some(({ request }) => request !== undefined));
}

/** A read of `work` that has missed a write of `other`, after which `work` writes too. */
function raceOf(work: Work, other: Work) {
  const end = work.findLast(isWrite)?.order ?? 0;
  if (work === other || (other.at(-1)?.order ?? 0) < (work[0]?.order ?? 0)) return null;
  for (const write of other.filter((one) => isWrite(one) && one.order < end)) {
    // A write counts from the end of its transaction.
    const seenFrom = Math.min((write.transaction?.at(-1) ?? write).order, end);
    // A read that has waited for a lock is ordered by the server.
    const read = work.find(
      (one) => one.order < seenFrom && !isWrite(one) && !one.isTrouble && overlap(one, write),
    );
    if (read !== undefined) return { works: [work, other], read, write };
  }
  return null;
}

/** Whether both may touch the same row or key. */
function overlap({ touch: a }: Line, { touch: b }: Line): boolean {
  if (!a || !b || !a.places.some((place) => b.places.includes(place))) return false;
  return a.keys.length === 0 || b.keys.length === 0 || a.keys.some((key) => b.keys.includes(key));
}
