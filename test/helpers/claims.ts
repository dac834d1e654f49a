/** Checks the story of a Raft run against an independent observer of the same run. */
import type { StoryData } from '../../sim/report/story/index.ts';
import type { Commit, Links, Witness } from './witness.ts';

/** Returns each false sentence, together with the truth. */
export function falseClaims({ moments, ending }: StoryData, witness: Witness): string[] {
  const found: string[] = [];
  const claim = (text: string, isTrue: boolean, truth: unknown) => {
    if (!isTrue) found.push(`${text}   BUT ${JSON.stringify(truth)}`);
  };
  for (const { at, text, details } of [...moments, ending]) {
    network(at, text, witness, claim);
    elections(text, witness, claim);
    for (const line of details) elections(line, witness, claim);
    for (const line of details) checkCommits(at, line, witness, claim);
    const dropped = / drops entr\S+ ([\d–, ]+) of term (\d+), (.*)/.exec(text);
    if (dropped !== null) {
      const [, places = '', term, end] = dropped;
      const kept = witness.commits.filter(
        (one) => one.term === Number(term) && numbersIn(places).includes(one.index),
      );
      claim(text, (end === 'never committed') === (kept.length === 0), kept);
    }
  }
  return found;
}

type Claim = (text: string, isTrue: boolean, truth: unknown) => void;

function network(at: number, text: string, { network: seen }: Witness, claim: Claim): void {
  const now = seen.findLast((links) => links.at <= at) as Links;
  // Several changes at the same time each get a sentence.
  const same = seen.filter((links) => links.at === at);
  if (text === 'the network heals')
    claim(
      text,
      same.some(({ cuts }) => cuts === 0),
      now,
    );
  const sides = /^(?:the network splits(?: further)?|one partition heals; .* split): (.+)$/.exec(
    text,
  )?.[1];
  if (sides !== undefined)
    claim(
      text,
      same.some((links) => isSplit(links, sides)),
      now,
    );
  if (text.startsWith('one partition heals'))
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

function elections(text: string, { leaders, votes }: Witness, claim: Claim): void {
  const won = /^(n\d+) becomes leader of term (\d+)(?:, with (\d+) of \d+ votes \((.+)\))?/.exec(
    text,
  );
  if (won !== null) {
    const [, leader = '', term, count, names = ''] = won;
    claim(text, leaders.get(Number(term)) === leader, leaders.get(Number(term)));
    const voters = names === '' ? [] : names.split(' ');
    const isTrue = voters.every((voter) => votes.has(`${voter} for ${leader} in ${term}`));
    claim(text, isTrue && new Set(voters).size === Number(count ?? 0), [...votes]);
  }
  const lost = /no node wins terms? ([\d–, ]+):/.exec(text)?.[1];
  if (lost === undefined) return;
  const winners = numbersIn(lost).filter((term) => leaders.has(term));
  claim(text, winners.length === 0, winners);
}

/** `  n1 n2  commits 3 operations (entries 4–7)`: since the network last changed. */
function checkCommits(
  at: number,
  line: string,
  { network: seen, commits }: Witness,
  claim: Claim,
): void {
  const row =
    /^ {2}(n[\dn ]*?) +commits (nothing|no operation|(\d+) operations?)(?: \(entr\S+ (.+?)\))?/;
  const [, side = '', what, count = '0', places = ''] = row.exec(line) ?? [];
  if (what === undefined) return;
  // Simultaneous changes each start an interval that is too short for anything to happen.
  if (seen.filter((links) => links.at === at).length > 1) return;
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
    .split(', ')
    .filter((part) => part.trim() !== '')
    .flatMap((part) => {
      const [from = 0, to = from] = part.split('–').map(Number);
      return Array.from({ length: to - from + 1 }, (_, i) => from + i);
    });
}
