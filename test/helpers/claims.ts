/** Checks the story of a Raft run against an independent observer of the same run. */
import type { StoryData } from '../../sim/report/story/index.ts';
import type { Commit, Links, Witness } from './witness.ts';

/** The sentences that are checked. An optional part has its own pattern, so that it must occur. */
export const PATTERNS = {
  dropped:
    / drops entr\S+ ([\d–, ]+) of terms? ([\d, and]+), (never committed|not committed so far)/,
  droppedAndSaved: /not committed so far/,
  healed: /^the network heals(?:; meanwhile|; until then)?$/,
  partlyHealed: /^one partition heals/,
  split: /^the network splits: (.+)$/,
  splitFurther: /^the network splits further: (.+)$/,
  stillSplit: /^one partition heals; .* split: ([^;]+)/,
  elected: /^(n\d+) becomes leader of term (\d+)/,
  voters: /, with (\d+) of \d+ votes \((.+)\)/,
  noWinner: /(?:no node wins |had no winner \()terms? (\d+(?:(?:, | to )\d+)*)/,
  timedOut: /^(.+) timed out; /,
  deposed: /(n\d+) (?:stepped down at|also leads until) (\d+) ms/,
  commits: /^ {2}(n[\dn ]*?) +committed (\d+) operations?/,
  commitsNothing: /^ {2}(n[\dn ]*?) +committed nothing/,
  commitsNoOperation: /^ {2}(n[\dn ]*?) +committed no operation/,
  entries: /operations? \(entr\S+ (.+?)\)/,
};

interface Checker {
  /** The match of the first of these patterns that fits. */
  readonly match: (text: string, ...patterns: RegExp[]) => RegExpExecArray | null;
  readonly claim: (text: string, isTrue: boolean, truth: unknown) => void;
}

/**
 * Returns each false sentence, together with the truth. It skips sentences that it does not
 * recognise, so it removes each pattern that matches from `unused`, where none may remain.
 */
export function falseClaims(
  { moments, ending }: StoryData,
  witness: Witness,
  unused: Set<RegExp>,
): string[] {
  const found: string[] = [];
  const claim = (text: string, isTrue: boolean, truth: unknown) => {
    if (!isTrue) found.push(`${text}   BUT ${JSON.stringify(truth)}`);
  };
  const match: Checker['match'] = (text, ...patterns) => {
    const pattern = patterns.find((one) => one.test(text));
    if (pattern === undefined) return null;
    unused.delete(pattern);
    return pattern.exec(text);
  };
  const checker = { match, claim };
  for (const { at, text, details } of [...moments, ending]) {
    network(at, text, witness, checker);
    elections(text, witness, checker);
    for (const line of details) elections(line, witness, checker);
    for (const line of details) reasons(text, line, witness, checker);
    for (const line of details) checkCommits(at, line, witness, checker);
    const dropped = match(text, PATTERNS.dropped);
    if (dropped !== null) {
      const [, places = '', terms = '', end] = dropped;
      match(text, PATTERNS.droppedAndSaved);
      const kept = witness.commits.filter(
        (one) => numbersIn(terms).includes(one.term) && numbersIn(places).includes(one.index),
      );
      claim(text, (end === 'never committed') === (kept.length === 0), kept);
    }
  }
  return found;
}

function network(
  at: number,
  text: string,
  { network: seen }: Witness,
  { match, claim }: Checker,
): void {
  const now = seen.findLast((links) => links.at <= at) as Links;
  // Several changes at the same time each get a sentence.
  const same = seen.filter((links) => links.at === at);
  if (match(text, PATTERNS.healed))
    claim(
      text,
      same.some(({ cuts }) => cuts === 0),
      now,
    );
  const sides = match(text, PATTERNS.split, PATTERNS.splitFurther, PATTERNS.stillSplit)?.[1];
  if (sides !== undefined)
    claim(
      text,
      same.some((links) => isSplit(links, sides)),
      now,
    );
  if (match(text, PATTERNS.partlyHealed))
    claim(
      text,
      same.some(({ cuts }) => cuts > 0),
      now,
    );
}

/** Whether exactly the links between different sides are cut. */
function isSplit({ lost }: Links, sides: string): boolean {
  const groups = sides.split(' | ').map((side) => side.split(' '));
  const nodes = groups.flat();
  return nodes.every((from) =>
    nodes.every((to) => {
      const isApart = groups.some((side) => side.includes(from) && !side.includes(to));
      return lost.has(`${from}>${to}`) === isApart;
    }),
  );
}

function elections(text: string, { leaders, votes }: Witness, { match, claim }: Checker): void {
  const won = match(text, PATTERNS.elected);
  if (won !== null) {
    const [, leader = '', term] = won;
    const [, count, names = ''] = match(text, PATTERNS.voters) ?? [];
    claim(text, leaders.get(Number(term)) === leader, leaders.get(Number(term)));
    const voters = names === '' ? [] : names.split(' ');
    const isTrue = voters.every((voter) => votes.has(`${voter} for ${leader} in ${term}`));
    claim(text, isTrue && new Set(voters).size === Number(count ?? 0), [...votes]);
  }
  const lost = match(text, PATTERNS.noWinner)?.[1];
  if (lost === undefined) return;
  const winners = numbersIn(lost.replaceAll(' to ', '–')).filter((term) => leaders.has(term));
  claim(text, winners.length === 0, winners);
}

/** `n3 timed out; n5 stepped down at 970 ms`, below the line of an election. */
function reasons(election: string, text: string, witness: Witness, checker: Checker): void {
  const { match, claim } = checker;
  const { leaders, votes, stepDowns } = witness;
  const [, name, time] = match(text, PATTERNS.deposed) ?? [];
  if (name !== undefined) claim(text, stepDowns.has(`${name} at ${time}`), [...stepDowns]);
  const terms = [...leaders.keys()];
  const before = terms[terms.indexOf(Number(PATTERNS.elected.exec(election)?.[2])) - 1] ?? 0;
  for (const node of match(text, PATTERNS.timedOut)?.[1]?.match(/n\d+/g) ?? []) {
    const own = [...votes].filter((vote) => vote.startsWith(`${node} for ${node} `));
    claim(
      text,
      own.some((vote) => Number(vote.split(' ').at(-1)) > before),
      own,
    );
  }
}

/** `  n1 n2  committed 3 operations (entries 4–7)`: since the network last changed. */
function checkCommits(
  at: number,
  line: string,
  { network: seen, commits }: Witness,
  { match, claim }: Checker,
): void {
  // Simultaneous changes each start an interval that is too short for anything to happen.
  if (seen.filter((links) => links.at === at).length > 1) return;
  const rows = [PATTERNS.commits, PATTERNS.commitsNothing, PATTERNS.commitsNoOperation];
  const [, side, count = '0'] = match(line, ...rows) ?? [];
  if (side === undefined) return;
  const [, places = ''] = match(line, PATTERNS.entries) ?? [];
  const from = unchangedSince(seen.filter((links) => links.at < at));
  const done = commits.filter((one: Commit) => {
    return one.at >= from && one.at <= at && side.split(' ').includes(one.node);
  });
  const operations = new Set(done.flatMap(({ request }) => request ?? [])).size;
  const indices = [...new Set(done.map(({ index }) => index))].toSorted((a, b) => a - b);
  const isTrue = operations === Number(count) && indices.join() === numbersIn(places).join();
  claim(line, isTrue, { from, operations, indices });
}

/** The time since which the set of cut links has not changed. */
function unchangedSince(seen: readonly Links[]): number {
  const names = seen.map(({ lost }) => [...lost].toSorted((a, b) => (a < b ? -1 : 1)).join());
  const before = names.findLastIndex((name) => name !== names.at(-1));
  return seen[before + 1]?.at ?? 0;
}

function numbersIn(places: string): number[] {
  return places
    .split(/, | and /)
    .filter((part) => part.trim() !== '')
    .flatMap((part) => {
      const [from = 0, to = from] = part.split('–').map(Number);
      return Array.from({ length: to - from + 1 }, (_, i) => from + i);
    });
}
