/** Folds lines that repeat: polling, heartbeats, and one request sent to several servers. */
import { ms } from '../../faults/index.ts';
import { isSentAfter } from './order.ts';
import type { Line, Timeline } from './timeline.ts';
import { groupBy } from '../../report/story/index.ts';

/** Requests to several servers within this time were sent together. */
const TOGETHER_US = 20_000;

/** Where a long value is truncated depends on its numbers, so only its start is compared. */
const COMPARED = 50;
const LONGEST = 300;
const NUMBERS = /[\da-f]{8}-[\da-f-]{27}|-?\b[a-z]*\d[\w.]*/gi;

/** For each line, all that are similar to it, in order: the rounds of its loop. */
export type Loops = ReadonlyMap<Line, readonly Line[]>;

/** `programs`: that of each node. Messages to the nodes of one program are similar. */
export function loopsOf(lines: readonly Line[], programs: readonly string[]): Loops {
  // Finding lists is slow, and most quotes are the same once their numbers are gone.
  const known = new Map<string, string>();
  const patternOf = (quote: string): string => {
    const general = quote.replaceAll(NUMBERS, '#').slice(0, LONGEST);
    if (!known.has(general)) known.set(general, withoutLists(general));
    // The first byte of a binary message is usually its type.
    return `${/ bytes? <(\w\w)/.exec(quote)?.[1]} ${known.get(general)}`;
  };
  const loops = groupBy(lines, (line) => {
    const { kind, nodes, quotes, tag = quotes.length === 0 ? line.text : '' } = line;
    const fate = [line.hasWritten, line.isTrouble, line.isUnreceived, line.isStale].map(Boolean);
    // Writes to one file are similar, whatever they write.
    const patterns = (kind === 'disk' ? quotes.slice(0, 1) : quotes).map(patternOf);
    return [[kind, nodes[0], programs[nodes[1] ?? -1], tag, fate, patterns].join()];
  });
  return new Map([...loops.values()].flatMap((loop) => loop.map((line) => [line, loop])));
}

/** `[#,#,#]` becomes `[#]`: a list that grows is still the same line. */
function withoutLists(text: string): string {
  return text
    .replaceAll(/(.{0,40}?#.{0,20}?)(?:(?:, ?| and | )\1)+/g, '$1')
    .replaceAll(/[^…]*…/g, (cut) => cut.replace(/\W*\w*…$/, '').slice(0, COMPARED));
}

/** `worker → redis-1 and redis-2 GET x: nil` for the same request with the same outcome. */
export function joinBroadcasts(timeline: Timeline): Line[] {
  // A message stays at the time of the change that it makes.
  const mayJoin = ({ sender, transaction, isSingle, inputs: [arrival = -1] }: Line) =>
    sender !== undefined && !transaction && !isSingle && !timeline.changes.has(arrival);
  const joined: Line[] = [];
  for (const line of timeline.sorted()) {
    const [from = 0, to = 0] = line.nodes;
    // One time of sending must hold for both, unless both stand where they were sent.
    const isTogether = (one: Line) =>
      one.event === line.event || (one.at === one.sent?.at && line.at === line.sent?.at);
    const isTwin = (one: Line) =>
      one.nodes[0] === from && one.text === line.text && mayJoin(one) && isTogether(one);
    // A line must not pass one that comes before it at its receiver or its sender.
    const isBarrier = (one: Line) =>
      line.at - one.at > TOGETHER_US ||
      one.nodes.includes(to) ||
      (!isTwin(one) && isSentAfter(line, one));
    const place = mayJoin(line) ? joined.findLastIndex((one) => isBarrier(one) || isTwin(one)) : -1;
    const twin = joined[place];
    // A request that waited for the reply to another was not sent together with it.
    if (twin === undefined || isBarrier(twin) || twin.inputs.includes(line.event)) {
      joined.push(line);
      continue;
    }
    const nodes = [from, ...[...twin.nodes.slice(1), to].sort((a, b) => a - b)];
    const { answered } = (line.answered?.order ?? 0) > (twin.answered?.order ?? 0) ? line : twin;
    joined[place] = {
      ...twin,
      parts: [...(twin.parts ?? [twin]), line],
      ...(answered && { answered }),
      nodes,
      inputs: [...twin.inputs, ...line.inputs],
    };
  }
  return joined;
}

export const isSame = (a: Line, b: Line | undefined): boolean =>
  a.text === b?.text && a.sender === b.sender && a.nodes.join() === b.nodes.join();

/** Whether a line only says again what the line before it has said. */
export const isEcho = (line: Line, before: Line | undefined): boolean =>
  isSame(line, before) && line.kind !== 'fault' && !line.isFact && !line.isFollowed;

export interface Selection {
  /** The lines that get their own words. */
  readonly kept: ReadonlySet<Line>;
  /** Scores have chosen them. Otherwise each loop has a line among them. */
  readonly isScored: boolean;
}

/**
 * Each kept line, followed by the later rounds of its loop that are not kept. `omitted` has the
 * lines that no kept line stands for.
 */
export function fold(lines: readonly Line[], { kept, isScored }: Selection, loops: Loops) {
  const groups: Line[][] = [];
  const latest = new Map<readonly Line[] | undefined, Line[]>();
  const omitted: Line[] = [];
  lines.forEach((line, i) => {
    const group = latest.get(loops.get(line));
    const isRepeated = isEcho(line, lines[i - 1]) && isSame(line, group?.[0]);
    if (kept.has(line) && !isRepeated) {
      groups.push([line]);
      const standsForOthers = line.isFollowed !== true || (group === undefined && !isScored);
      if (standsForOthers) latest.set(loops.get(line), groups.at(-1) as Line[]);
    } else (group ?? omitted).push(line);
  });
  return { groups, omitted };
}

/** ` (3 times, until 80 ms)`; '' for a single line. */
export function repeatsText([first, ...others]: readonly Line[]): string {
  const last = others.at(-1);
  if (last === undefined) return '';
  const areSame = others.every((line) => isSame(line, first));
  const times = areSame ? `${others.length + 1} times` : `and ${others.length} similar`;
  return ` (${times}${last.at === first?.at ? '' : `, until ${ms(last.at)}`})`;
}
