/** Follows the answers of a history's violation back, through servers that may report no state. */
import { EventKind, type ShownOperation } from '../../engine/index.ts';
import type { Line, Rate, Step } from './timeline.ts';
import { groupBy } from '../../report/story/index.ts';
import { typeOf } from './words.ts';

const SCORE = {
  request: 220,
  /** The messages from a request to its answer. Each step back loses `STEP`. */
  path: 200,
  turn: 175,
  rareLog: 110,
} as const;
const STEP = 6;
/** A message of a common kind says less, so its score falls by this much for each other one. */
const PER_REPEAT = 6;
/** The score of a message falls by this much if it was sent before the operations in conflict. */
const TOO_EARLY = 50;
/** A kind with at most this share of the messages is rare. */
const RARE_SHARE = 0.1;
const LONGEST_PATH = 10;
const MOST_RARE_LOGS = 8;
const YES_OR_NO = /\b\w+"?[=:](?:true|false)/gi;

interface Run {
  /** Those that may be shown. */
  readonly lines: readonly Line[];
  readonly steps: readonly Step[];
  readonly isServer: (node: number) => boolean;
}

/** `operations`: those in conflict. */
export function followAnswers(operations: readonly ShownOperation[], run: Run, rate: Rate): void {
  const { lines, steps, isServer } = run;
  const inputs = groupBy(lines, (line) => line.inputs);
  for (const { invokeEvent = 0, completeEvent = -1 } of operations) {
    const request = lines.find(({ event, sender }) => event === invokeEvent && sender);
    rate(request, SCORE.request);
    const path = pathTo(completeEvent, invokeEvent, steps).flatMap((one) => inputs.get(one) ?? []);
    const last = [...new Set(path)].slice(0, LONGEST_PATH);
    last.forEach((line, i) => rate(line, SCORE.path - STEP * i));
  }

  // `follow.ts` chooses among the calls to a database.
  const between = lines.filter(
    ({ sender, touch, transaction, nodes }) =>
      sender !== undefined && !touch && !transaction && nodes.every(isServer),
  );
  const since = Math.min(...operations.map(({ invokedAt }) => invokedAt));
  const calmUntil = Math.min(since, lines.find(({ kind }) => kind === 'fault')?.at ?? since);
  // At the start every message is the first of its kind, so only decisions count there.
  const counts = ({ at, quotes }: Line) => at >= calmUntil || quotes.join().search(YES_OR_NO) >= 0;
  for (const same of turnsAmong(between)) {
    same
      .filter(counts)
      .toReversed()
      .forEach((line, age) => {
        const score = SCORE.turn - PER_REPEAT * age - (line.at < since ? TOO_EARLY : 0);
        rate(line, score);
        for (const cause of inputs.get(line.event) ?? []) rate(cause, score);
      });
  }
  for (const line of rareLogsSince(since, run)) rate(line, SCORE.rareLog);
}

/**
 * The different lines that the servers have logged, if they are few. Where the messages between
 * servers are hidden, only these show a failover.
 */
function rareLogsSince(since: number, { lines, isServer }: Run): Line[] {
  const logs = lines.filter(
    ({ kind, at, nodes }) => kind === 'log' && at >= since && nodes.every(isServer),
  );
  const same = [...groupBy(logs, ({ text }) => [text]).values()];
  return same.length > MOST_RARE_LOGS ? [] : same.map(([first]) => first as Line);
}

/** An event, the one that caused it, and so on back to `first`. */
function pathTo(last: number, first: number, steps: readonly Step[]): number[] {
  const path: number[] = [];
  for (let step = steps[last]; step !== undefined && step.index >= first;) {
    path.push(step.index);
    // A program has one timer for all its work, so its cause says little.
    step = steps[step.event.kind === EventKind.timer ? step.previous : step.event.cause];
  }
  return path;
}

/** The type of a message with its yes and no: `vote granted=false`. */
function kindOf({ quotes }: Line): string {
  const said = quotes.join(' ');
  return [typeOf(said), ...new Set(said.match(YES_OR_NO))].join(' ');
}

/**
 * The messages at which the routine changes, by kind: the first of a kind on a link, again after
 * the link has lost or delayed one, and all of a rare kind. Elections and refusals are such.
 */
function turnsAmong(between: readonly Line[]): Line[][] {
  const news = newsAmong(between);
  const kinds = groupBy(between, (line) => [kindOf(line)]);
  const seen = new Map<string, Set<string>>();
  const turns: Line[] = [];
  for (const line of between) {
    const [from, ...receivers] = line.nodes;
    const kind = kindOf(line);
    const links = receivers.map((to) => `${from} ${to}`);
    const isFirst = links.some((link) => seen.get(link)?.has(kind) !== true);
    const isRare = (kinds.get(kind)?.length ?? 0) <= RARE_SHARE * between.length;
    for (const link of links) {
      if (line.isTrouble === true) seen.delete(link);
      else seen.set(link, (seen.get(link) ?? new Set<string>()).add(kind));
    }
    if (news.has(line) && (isRare || (isFirst && line.isTrouble !== true))) turns.push(line);
  }
  return [...groupBy(turns, (line) => [kindOf(line)]).values()];
}

const IDS = /\b(?:msg_id|in_reply_to|id|seq|rpcId|requestId)=\S+/g;

/** The messages that told their receiver something new: a heartbeat counts only the first time. */
function newsAmong(lines: readonly Line[]): Set<Line> {
  const received = lines.filter(({ inputs, text }) => inputs.length > 0 && text !== '');
  const same = groupBy(received, ({ nodes, quotes }) => [
    `${nodes.join()} ${quotes.join().replaceAll(IDS, '')}`,
  ]);
  return new Set([...same.values()].map(([first]) => first as Line));
}
