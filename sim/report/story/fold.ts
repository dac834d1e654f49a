/** Folds lines that repeat: polling, heartbeats, and one request sent to several servers. */
import { list, ms } from '../../faults/index.ts';
import type { StoryLine } from '../../trace/index.ts';
import type { Line, Timeline } from './timeline.ts';

/** Requests to several servers within this time were sent together. */
const TOGETHER_US = 20_000;

/** Where a long value is truncated depends on its numbers, so only its start is compared. */
const COMPARED = 50;
const LONGEST = 300;

/**
 * Each line without its counters, ids and times. The iterations of a loop have the same pattern.
 */
export function patternsOf(lines: readonly Line[]): Map<Line, string> {
  // Finding lists is slow, and most lines are the same once their numbers are gone.
  const known = new Map<string, string>();
  const patternOf = ({ nodes, tag = '', text, hasWritten = false }: Line) => {
    const whole = text
      .replace(/ \(sent at [^)]*\)$/, '')
      .replaceAll(/[\da-f]{8}-[\da-f-]{27}|-?\b[a-z]*\d[\w.]*/gi, '#');
    const general = whole.slice(0, LONGEST);
    const pattern = known.get(general) ?? withoutLists(general);
    known.set(general, pattern);
    // The first byte of a binary message is usually its type.
    const type = / bytes? <(\w\w)/.exec(text)?.[1] ?? '';
    return `${nodes[0]} ${tag}${type} ${hasWritten} ${pattern}`;
  };
  return new Map(lines.map((line) => [line, patternOf(line)]));
}

/** `[#,#,#]` becomes `[#]`: a list that grows is still the same line. */
function withoutLists(text: string): string {
  return text
    .replaceAll(/(.{0,40}?#.{0,20}?)(?:(?:, ?| and | )\1)+/g, '$1')
    .replaceAll(/[^…]*…/g, (cut) => cut.replace(/\W*\w*…$/, '').slice(0, COMPARED));
}

/** `worker → redis-1 and redis-2 GET x: nil` for the same request with the same outcome. */
export function joinBroadcasts(timeline: Timeline): Line[] {
  const { names, changes } = timeline;
  // A message stays at the time of the change that it makes.
  const isFixed = ({ transaction, isSingle, inputs: [arrival = -1] }: Line) =>
    transaction !== undefined || isSingle === true || changes.has(arrival);
  const head = ([from = 0, ...to]: readonly number[]) =>
    `${names[from]} → ${list(to.map((node) => String(names[node])))} `;
  const rest = ({ text, nodes }: Line) =>
    text.startsWith(head(nodes)) ? text.slice(head(nodes).length) : null;
  const joined: Line[] = [];
  for (const line of timeline.sorted()) {
    const [from = 0, to = 0] = line.nodes;
    const said = line.kind === 'message' && !isFixed(line) ? rest(line) : null;
    const isTwin = (one: Line) => one.nodes[0] === from && rest(one) === said && !isFixed(one);
    // Never move a line above another line about its receiver, which would misstate the order that
    // the receiver saw.
    const place = joined.findLastIndex(
      (one) =>
        said === null || line.at - one.at > TOGETHER_US || one.nodes.includes(to) || isTwin(one),
    );
    const twin = joined[place];
    // A request that waited for the reply to another was not sent together with it.
    const isNear =
      twin !== undefined && line.at - twin.at <= TOGETHER_US && !twin.inputs.includes(line.event);
    if (said !== null && isNear && !twin.nodes.includes(to) && isTwin(twin)) {
      const nodes = [from, ...[...twin.nodes.slice(1), to].sort((a, b) => a - b)];
      joined[place] = {
        ...twin,
        nodes,
        inputs: [...twin.inputs, ...line.inputs],
        text: `${head(nodes)}${said}`,
      };
    } else joined.push(line);
  }
  return joined;
}

/**
 * Returns the kept lines, each with a count of the similar omitted lines that follow it. `omitted`
 * has the remaining omitted lines.
 */
export function fold(
  lines: readonly Line[],
  kept: ReadonlySet<Line>,
  shorten: (line: Line) => string,
): { moments: StoryLine[]; omitted: Line[] } {
  const groups: Line[][] = [];
  const latest = new Map<string, Line[]>();
  const patterns = patternsOf(lines);
  const omitted: Line[] = [];
  lines.forEach((line, i) => {
    const pattern = patterns.get(line) ?? '';
    const group = latest.get(pattern);
    const isEcho = line.text === lines[i - 1]?.text && line.kind !== 'fault';
    if (
      kept.has(line) &&
      !(
        isEcho &&
        line.isFollowed !== true &&
        group?.[0]?.text === line.text &&
        group === groups.at(-1)
      )
    ) {
      groups.push([line]);
      latest.set(pattern, groups.at(-1) as Line[]);
    } else if (group === undefined || group[0]?.isFollowed === true) omitted.push(line);
    else group.push(line);
  });
  return { moments: groups.map((group) => momentOf(group, shorten)), omitted };
}

function momentOf(group: readonly Line[], shorten: (line: Line) => string): StoryLine {
  const first = group[0] as Line;
  const { at, place, statement } = first;
  const text = shorten(first);
  const mark = first.mark === undefined ? '' : `  ← ${first.mark}`;
  const moment = {
    at,
    text: text + mark,
    details: [],
    ...(place && { place }),
    ...(statement && { statement }),
  };
  if (group.length === 1) return moment;
  const isSame = group.every((line) => line.text === first.text);
  const times = isSame ? `${group.length} times` : `and ${group.length - 1} similar`;
  const end = group.at(-1)?.at ?? at;
  return { ...moment, text: `${text} (${times}${end === at ? '' : `, until ${ms(end)}`})${mark}` };
}
