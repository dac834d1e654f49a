/** Follows the answers of a history's violation back, through servers that may report no state. */
import type { ShownOperation } from '../../engine/index.ts';
import { patternsOf } from './fold.ts';
import { requestOf } from './history.ts';
import { newsAmong, type Provenance, type Rate } from './provenance.ts';
import type { Line } from './timeline.ts';
import { isUndecoded } from './undecoded.ts';
import { groupBy, typeOf } from './words.ts';

const SCORE = {
  operation: 300,
  /** The messages from a request to its answer. Each step back loses `STEP`. */
  path: 200,
  carrier: 180,
  turn: 175,
  /** What else a server had heard before it answered. */
  earlier: 170,
  leadership: 150,
  replyToCarrier: 140,
} as const;
const STEP = 6;
/** What a turn loses for each other turn of its kind, and if it precedes all the operations. */
const PER_REPEAT = 6;
const TOO_EARLY = 50;
/** A kind with at most this share of the messages is rare. */
const RARE_SHARE = 0.1;
const LONGEST_PATH = 10;
const MOST_LEADERSHIP_LINES = 6;
const YES_OR_NO = /\b\w+"?[=:](?:true|false)/gi;
/** A server's log about who leads. */
const LEADERSHIP =
  /\b(?:elect(?:ed|ion)|failover|promot|demot|(?:new|bec[ao]m\w+) (?:leader|primary|master))/i;

interface Run {
  /** Those that may be shown. */
  readonly lines: readonly Line[];
  readonly provenance: Provenance;
  readonly isServer: (node: number) => boolean;
  /** See `Provenance.tracer`. */
  readonly trace: (event: number, score: number) => void;
}

/** `operations`: those in conflict. */
export function followAnswers(operations: readonly ShownOperation[], run: Run, rate: Rate): void {
  const { lines, provenance, isServer, trace } = run;
  const inputs = groupBy(lines, (line) => line.inputs);
  // `follow.ts` chooses among the calls to a database.
  const between = lines.filter(
    (line) =>
      line.said !== undefined &&
      !line.touch &&
      !line.transaction &&
      line.nodes.every(isServer) &&
      !isUndecoded(line),
  );
  const outputs = groupBy(between, ({ event }) => [event]);
  const repliesTo = ({ inputs: arrivals, nodes: [from = -1] }: Line) =>
    arrivals.flatMap((event) => outputs.get(event) ?? []).filter(({ nodes }) => nodes[1] === from);

  for (const line of lines) if (line.kind === 'operation') rate(line, SCORE.operation);
  for (const operation of operations) {
    const { invokeEvent = 0, completeEvent = -1 } = operation;
    const path = provenance.pathTo(completeEvent, invokeEvent);
    const steps = [...new Set(path.flatMap((event) => inputs.get(event) ?? []))];
    steps.slice(0, LONGEST_PATH).forEach((line, i) => rate(line, SCORE.path - STEP * i));
    trace(path.find((event) => isServer(provenance.actorOf(event))) ?? -1, SCORE.earlier);
    for (const line of carriersOf(operation, between)) {
      rate(line, SCORE.carrier);
      for (const reply of repliesTo(line)) rate(reply, SCORE.replyToCarrier);
    }
  }

  const since = Math.min(...operations.map(({ invokedAt }) => invokedAt));
  const calmUntil = Math.min(since, lines.find(({ kind }) => kind === 'fault')?.at ?? since);
  // At the start every message is the first of its kind, so only decisions count there.
  const counts = ({ at, said = '' }: Line) => at >= calmUntil || said.match(YES_OR_NO) !== null;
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
  for (const line of leadershipIn(lines)) rate(line, SCORE.leadership);
}

/** On each link, the first message with the values of a write that arrives, and the first lost. */
function carriersOf(operation: ShownOperation, between: readonly Line[]): Line[] {
  const fields = requestOf(operation).match(/\w+=[^\s\]}]+/g) ?? [];
  if (fields.every((field) => field.startsWith('key='))) return [];
  const later = between.filter(({ event }) => event >= (operation.invokeEvent ?? 0));
  const having = (words: readonly string[], separator: RegExp) =>
    later.filter(({ said = '' }) => {
      const own = said.split(separator).join(' ');
      return words.every((word) => ` ${own} `.includes(` ${word} `));
    });
  // Servers may keep the names of the fields, in any order, or only their values.
  const values = fields.map((field) => field.replace(/^\w+=/, ''));
  const carrying = [
    having([fields.join(' ')], /[\s,{}[\]]+/),
    having(fields, /[\s,{}[\]]+/),
    having([values.join(' ')], /(?:\b\w+"?[=:]|\W)+/),
  ].find((some) => some.length > 0);
  const links = groupBy(carrying ?? [], ({ nodes, isUnreceived }) => [
    `${nodes.join()} ${isUnreceived}`,
  ]);
  return [...links.values()].map(([first]) => first as Line);
}

/** The type of a message with its yes and no: `vote granted=false`. */
function kindOf({ said = '' }: Line): string {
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

/** The last line of each wording. */
function leadershipIn(lines: readonly Line[]): Line[] {
  const logs = lines.filter(({ kind, text }) => kind === 'log' && LEADERSHIP.test(text));
  const patterns = patternsOf(logs);
  const same = groupBy(logs.toReversed(), (line) => [patterns.get(line)]);
  return [...same.values()].slice(0, MOST_LEADERSHIP_LINES).map(([last]) => last as Line);
}
