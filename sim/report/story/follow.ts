/**
 * The story of a service. It follows the id or row in question through the requests that touched
 * it, and shows each of them with its statements.
 */
import { markMissed } from './marks.ts';
import type { Rate } from './provenance.ts';
import type { Line } from './timeline.ts';
import { groupBy, wordsIn } from './words.ts';

/** A request with all that was sent for it; or a transaction or command that has no request. */
interface Work {
  readonly first: Line;
  readonly lines: readonly Line[];
  /** Those of its lines that read or write data. */
  readonly calls: readonly Line[];
  readonly words: ReadonlySet<string>;
}

export interface Clues {
  /** What the violation names. */
  readonly named: ReadonlySet<string>;
  /** The events of the violation and of its facts. */
  readonly events: ReadonlySet<number>;
}

const SCORE = { failing: 190, race: 180, trouble: 165, related: 160, before: 150, otherRace: 120 };
/** Only the latest are compared with each other. */
const MOST_WORKS = 400;
const [MOST_RELATED, BESIDE_RACE, MOST_TROUBLES, OTHER_RACES] = [8, 3, 2, 1];
/** In a longer request, reads come last. */
const WHOLE = 10;

const rootOf = (line: Line): Line => (line.request === undefined ? line : rootOf(line.request));
const isWrite = ({ touch }: Line) => touch?.isWrite === true;
const most = (numbers: readonly number[]) => numbers.reduce((a, b) => Math.max(a, b), 0);

/** False if the run is not that of a service, or nothing in it stands out. */
export function followValues(lines: readonly Line[], clues: Clues, rate: Rate): boolean {
  if (!lines.some(({ request, touch }) => request && touch)) return false;
  const works = worksOf(lines);
  const failing = works.filter((work) =>
    work.lines.some(({ inputs }) => inputs.some((event) => clues.events.has(event))),
  );
  const relevance = relevanceOf(works, failing, clues.named);
  const of = (work: Work) => relevance.get(work) ?? 0;
  const latest = works.toReversed();
  const [{ pair: race, harm } = { pair: [], harm: 0 }, ...others] = racesAmong(
    latest.slice(0, MOST_WORKS),
    of,
  );
  const races = others.filter((other) => other.harm >= Math.max(harm, 0.4)).map(({ pair }) => pair);
  const related = varied(latest.filter((work) => of(work) >= 0.5).sort((a, b) => of(b) - of(a)));
  const troubled = latest
    .filter((work) => work.lines.some(isMishap))
    .sort((a, b) => of(b) - of(a))
    .slice(0, MOST_TROUBLES);
  // A client that gets no answer often sends the same request again.
  const retries = troubled.flatMap(
    (work) => works.find((one) => one.first.order > work.first.order && isRetry(work, one)) ?? [],
  );
  // A client's assertion usually compares the last answer with what it did just before.
  const before = failing.flatMap(({ first }) => {
    const isOwn = (one: Work) => one.first.nodes[0] === first.nodes[0];
    return latest.filter((one) => isOwn(one) && one.first.order < first.order).slice(0, 1);
  });
  const isRaceRelated = related.length === 0 || race.some((work) => of(work) >= 0.5);
  const [one, other] = isRaceRelated ? race : [];
  for (const { seen, write, weight, overlap } of one && other
    ? [...conflictsOf(one, other), ...conflictsOf(other, one)]
    : []) {
    if (weight === 1 && overlap > 0.1) markMissed(seen, write);
  }
  const chosen: [readonly Work[], number][] = [
    [failing, SCORE.failing],
    [race, isRaceRelated ? SCORE.race : SCORE.otherRace],
    [[...troubled, ...retries], SCORE.trouble],
    [related.slice(0, harm >= 1 && isRaceRelated ? BESIDE_RACE : MOST_RELATED), SCORE.related],
    [before, SCORE.before],
    [races.slice(0, OTHER_RACES).flat(), SCORE.otherRace],
  ];
  for (const [some, score] of chosen) {
    some.forEach((work, i) => {
      for (const line of work.lines) {
        const isMinor = work.lines.length > WHOLE && line.touch?.isWrite === false;
        line.isFollowed = true;
        rate(line, score - 3 * i - (isMinor ? 25 : 0));
      }
    });
  }
  return chosen.some(([some]) => some.length > 0);
}

/** A refusal with a status of 4xx is an ordinary answer of a service. */
const isMishap = ({ hasFailed, tag = '' }: Line) => hasFailed === true && !/^4\d\d /.test(tag);

const isRetry = ({ first: a }: Work, { first: b }: Work) =>
  a.nodes[0] === b.nodes[0] && a.said?.split('\n')[0] === b.said?.split('\n')[0];

/** One of each course comes first: the request that was rolled back among ten that were not. */
function varied(works: readonly Work[]): Work[] {
  const courseOf = ({ lines }: Work) =>
    lines.map(({ said = '', tag }) => `${/^\S+(?: \/[a-z-]*)?/i.exec(said)?.[0]} ${tag}`).join();
  const firsts = [...groupBy(works, (work) => [courseOf(work)]).values()].flatMap((same) =>
    same.slice(0, 1),
  );
  return [...new Set([...firsts, ...works])];
}

function worksOf(lines: readonly Line[]): Work[] {
  const messages = lines.filter(({ kind }) => kind === 'message');
  const groups = groupBy(messages, (line) => [rootOf(line.transaction?.[0] ?? line)]);
  return [...groups].map(([first, own]) => ({
    first,
    lines: own,
    calls: own.filter(({ touch }) => touch !== undefined),
    words: new Set(own.flatMap(({ said = '' }) => wordsIn(said))),
  }));
}

/**
 * From 0 to about 1 for each: whether it mentions what the violation names, or has written what a
 * failing request has touched.
 */
function relevanceOf(
  works: readonly Work[],
  failing: readonly Work[],
  named: ReadonlySet<string>,
): Map<Work, number> {
  const mentions = groupBy(works, ({ words }) => [...words].filter((word) => named.has(word)));
  // A word says more the fewer requests have it. A number is as often an amount as an id, and a
  // name that selects rows is one.
  const keys = new Set(
    works.flatMap(({ calls }) => calls.flatMap(({ touch }) => touch?.keys ?? [])),
  );
  const weightOf = (word: string) =>
    Math.log((works.length + 1) / (mentions.get(word)?.length ?? 1)) *
    (/^-?\d{1,3}$/.test(word) ? 0.3 : /\d/.test(word) || keys.has(word) ? 1 : 0.5);
  const weights = works.map(({ words }) =>
    [...mentions.keys()].reduce((sum, word) => sum + (words.has(word) ? weightOf(word) : 0), 0),
  );
  const best = Math.max(most(weights), 1);
  const touched = failing.flatMap(({ calls }) => calls);
  return new Map(
    works.map((work, i) => {
      const writes = work.calls.filter(isWrite);
      const wrote = most(writes.flatMap((a) => touched.map((b) => overlapOf(a.touch, b.touch))));
      const byWords = ((weights[i] ?? 0) / best) * (writes.length > 0 ? 1 : 0.7);
      return [work, failing.includes(work) ? 1 : Math.max(byWords, wrote) + (byWords * wrote) / 4];
    }),
  );
}

/** The pairs whose calls interleave on the same data, the most suspicious first. */
function racesAmong(
  latestFirst: readonly Work[],
  relevance: (work: Work) => number,
): { pair: Work[]; harm: number }[] {
  const spanOf = ({ lines, calls }: Work) =>
    [calls[0]?.order ?? Infinity, lines.at(-1)?.order ?? 0] as const;
  return latestFirst
    .flatMap((a, i) =>
      latestFirst.slice(i + 1).flatMap((b) => {
        const [[fromA, toA], [fromB, toB]] = [spanOf(a), spanOf(b)];
        const harm = fromA < toB && fromB < toA ? Math.max(harmOf(a, b), harmOf(b, a)) : 0;
        const score = 2 * harm + relevance(a) + relevance(b);
        return harm >= 0.1 ? [{ pair: [b, a], harm, score }] : [];
      }),
    )
    .sort((a, b) => b.score - a.score);
}

const harmOf = (work: Work, other: Work): number =>
  most(conflictsOf(work, other).map(({ weight, overlap }) => weight * overlap));

/**
 * Each call of `work` with each write of `other`. The weight is 1 if `work` has not seen the write,
 * and then writes as if the data were unchanged.
 */
function conflictsOf(work: Work, other: Work) {
  const lastWrite = work.calls.findLast(isWrite);
  return work.calls.flatMap((seen) =>
    other.calls.filter(isWrite).map((write) => {
      // The write counts from the end of its transaction.
      const isUnseen = (write.transaction?.at(-1) ?? write).order > seen.order;
      const comesFirst =
        lastWrite !== undefined && lastWrite.order > Math.max(seen.order, write.order);
      // A write, or a read that has waited for a lock, is ordered by the server.
      const isGuarded = isWrite(seen) || seen.isTrouble === true;
      const weight = !isUnseen ? 0.2 : !comesFirst ? 0.4 : isGuarded ? 0.5 : 1;
      return { seen, write, weight, overlap: overlapOf(seen.touch, write.touch) };
    }),
  );
}

/** 1 if both name the same row or key, less if that is only possible, 0 if they are unrelated. */
function overlapOf(a: Line['touch'], b: Line['touch']): number {
  if (!a || !b || !a.places.some((place) => b.places.includes(place))) return 0;
  const fewest = Math.min(a.keys.length, b.keys.length);
  if (fewest === 0) return a.keys.length === b.keys.length ? 1 : 0.5;
  // An INSERT names a row by its id, and a later statement may select it by a column's default.
  return Math.max(a.keys.filter((key) => b.keys.includes(key)).length / fewest, 0.1);
}
