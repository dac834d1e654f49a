/**
 * Decides which lines of a failure get their own words; `fold.ts` folds the others into them.
 * Scores choose only if a long run is still too long when its repetitions are folded.
 */
import { isEcho, isSame, type Loops, type Selection } from './fold.ts';
import { followValues, worksOf, type Clues } from './follow.ts';
import type { Line, Rate } from './timeline.ts';
import { groupBy } from '../../report/story/index.ts';
import { wordsOf } from './words.ts';

export interface Question extends Clues {
  /** The run ends with a wait, so the cause lies where progress stopped, and not at the end. */
  readonly waits: boolean;
  /** The lines among which the values in question are followed. */
  readonly followed: readonly Line[];
  /** The lines that the final state refers to. */
  readonly held: readonly Line[];
  /** The run has few events, so nothing is left out. */
  readonly isShort: boolean;
  /** Rates the lines that the facts come from. */
  readonly rateSources: (rate: Rate) => void;
}

/** The lines besides faults: the least, and the most that nearness alone may choose. */
const FEWEST_LINES = 16;
const MOST_NEAR = 28;
/** A loop of at most this many rounds is work, not polling. */
const FEW_ROUNDS = 6;
/** A request or transaction of up to this many lines is shown whole, or not at all. */
const WHOLE_WORK = 10;
/** A value that occurs in more lines than this identifies nothing. */
const MOST_MENTIONS = 10;
/** An exit that is a fact keeps this many of the lines that its program has logged last. */
const LAST_WORDS = 2;
/** A line of standard error is rare if the run has at most this many like it. */
const RARE_ROUNDS = 3;
const MOST_RARE_ERRORS = 5;

const SCORE = {
  fault: 1000,
  fact: 500,
  mishap: 195,
  lastWords: 195,
  rareError: 192,
  lastRival: 105,
  mention: 100,
  lastState: 90,
  /** The first or last round of a loop, beside a fault or a fact. It falls with the distance. */
  near: 80,
  /** Added to that for a write that took effect, and for what failed or came late. */
  notable: 15,
  shortLoop: 1,
} as const;

const isLandmark = ({ kind, isFact }: Line): boolean => kind === 'fault' || isFact === true;

const isAside = ({ kind }: Line): boolean => kind === 'log' || kind === 'disk';

export function selectLines(
  lines: readonly Line[],
  loops: Loops,
  question: Question,
  page: number,
): Selection {
  const scores = new Map<Line, number>();
  const rate: Rate = (line, score) => {
    if (line !== undefined && score > (scores.get(line) ?? 0)) scores.set(line, score);
  };
  const isFollowed = followValues(question.followed, question, rate);
  const whole = lines.filter((line, i) => !isEcho(line, lines[i - 1]));
  if (whole.length <= page) return { kept: new Set(lines), isScored: false };
  rateLoops(lines, loops, question.waits, rate);
  if (!question.waits) for (const line of lastRivals(lines, loops)) rate(line, SCORE.lastRival);
  if (question.isShort) {
    const hasWords = (line: Line): boolean =>
      isLandmark(line) ||
      line.isStale === true ||
      loops.get(line)?.[0] === line ||
      (scores.has(line) && !isAside(line));
    return { kept: new Set(lines.filter(hasWords)), isScored: false };
  }

  question.rateSources(rate);
  const isNamed = (word: string) => /\d/.test(word) && question.named.has(word);
  for (const same of groupBy(lines, (line) => wordsOf(line).filter(isNamed)).values()) {
    if (same.length <= MOST_MENTIONS) for (const line of same) rate(line, SCORE.mention);
  }
  for (const line of lines) {
    if (isLandmark(line)) rate(line, line.isFact === true ? SCORE.fact : SCORE.fault);
    if (line.isMishap === true) rate(line, SCORE.mishap);
    if (line.isFact === true && line.kind === 'process') {
      for (const log of lastWordsBefore(line, lines)) rate(log, SCORE.lastWords);
    }
  }
  for (const line of rareErrors(lines, loops, isNamed)) rate(line, SCORE.rareError);
  const states = groupBy(lines, ({ kind, nodes }) => (kind === 'state' ? nodes : []));
  for (const own of states.values()) rate(own.at(-1), SCORE.lastState);
  for (const line of question.held) rate(line, SCORE.fact);

  const works = worksOf(lines);
  // A statement is shown with its request, and with the other calls of that if they are few.
  const withContext = (line: Line): readonly Line[] => {
    const work = works.get(line) ?? [line];
    return work.length <= WHOLE_WORK ? work : [...new Set([line, line.request ?? line])];
  };
  const scoreOf = (line: Line) => scores.get(line) ?? 0;
  const ranked = lines
    .filter((line) => scores.has(line))
    .sort((a, b) => scoreOf(b) - scoreOf(a) || b.order - a.order);
  const faults = lines.filter(({ kind }) => kind === 'fault').length;
  const room = Math.max(page, FEWEST_LINES + faults);
  const needed = ranked.filter((line) => scoreOf(line) > SCORE.shortLoop);
  const isScored = new Set(needed.flatMap(withContext)).size > room;
  // Beside the requests that were followed, those that are merely near mostly distract.
  const nearRoom = Math.min((isScored && isFollowed ? FEWEST_LINES : MOST_NEAR) + faults, room);
  const kept = new Set<Line>();
  for (const line of ranked) {
    const added = withContext(line).filter((one) => !kept.has(one));
    const least = isScored ? SCORE.near + SCORE.notable : SCORE.shortLoop;
    const limit = scoreOf(line) > least ? room : nearRoom;
    if (line.kind !== 'fault' && kept.size + added.length > limit) continue;
    for (const one of added) kept.add(one);
  }
  return { kept, isScored };
}

/**
 * The messages that may have raced just before the violation, however often their like came before.
 * A node that receives only one loop, such as a heartbeat, has no race.
 */
function lastRivals(lines: readonly Line[], loops: Loops): Line[] {
  const last = lines.filter((line) => !isAside(line)).slice(-FEWEST_LINES);
  const messages = last.filter(({ kind, isUnreceived }) => kind === 'message' && !isUnreceived);
  return [...groupBy(messages, ({ nodes }) => nodes.slice(1)).values()]
    .filter((received) => new Set(received.map((line) => loops.get(line))).size > 1)
    .flat();
}

/**
 * The rare lines of standard error, in which a program often says what went wrong. Those that
 * mention an id of the violation come first, and then the latest.
 */
function rareErrors(
  lines: readonly Line[],
  loops: Loops,
  isNamed: (word: string) => boolean,
): Line[] {
  const isMention = (line: Line): boolean => wordsOf(line).some(isNamed);
  const errors = lines.filter(({ isStderr }) => isStderr);
  return [...groupBy(errors, (line) => [loops.get(line)]).values()]
    .flatMap((same) => same.find(isMention) ?? (same.length <= RARE_ROUNDS ? same.slice(0, 1) : []))
    .sort((a, b) => Number(isMention(b)) - Number(isMention(a)) || b.order - a.order)
    .slice(0, MOST_RARE_ERRORS);
}

function lastWordsBefore(exit: Line, lines: readonly Line[]): Line[] {
  const isOwnLog = ({ kind, nodes, order }: Line): boolean =>
    kind === 'log' && nodes[0] === exit.nodes[0] && order < exit.order;
  return lines.filter(isOwnLog).slice(-LAST_WORDS);
}

/**
 * Faults and facts divide a run into stretches. In each, a loop keeps its first round, and its last
 * if that says something else. The rounds of a loop that runs on to the end say nothing more.
 */
function rateLoops(lines: readonly Line[], loops: Loops, waits: boolean, rate: Rate): void {
  const stretches: Line[][] = [[]];
  for (const line of lines) {
    if (waits ? line.kind === 'fault' : isLandmark(line)) stretches.push([]);
    else stretches.at(-1)?.push(line);
    const isFew = (loops.get(line)?.length ?? 0) <= FEW_ROUNDS;
    if (isFew && line.isUnfinished !== true) rate(line, SCORE.shortLoop);
  }
  const end = lines.at(-1)?.at ?? 0;
  for (const stretch of stretches) {
    const finished = stretch.filter(({ isUnfinished }) => isUnfinished !== true);
    const rounds = [...groupBy(finished, (line) => [loops.get(line)]).values()];
    const isOpen = waits && stretch === stretches.at(-1);
    const ends = rounds.flatMap((own) => {
      const last = own.at(-1) as Line;
      const isNews = own.length === 1 || !isSame(last, own[0]);
      const isShown = isNews && (!isOpen || own.length === 1 || hasStopped(own, end));
      return isShown ? [last] : [];
    });
    // What a program logs or writes again and again is told once.
    const beginnings = rounds
      .map(([first]) => first as Line)
      .filter((first) => !isAside(first) || loops.get(first)?.[0] === first);
    // Nothing is near the start of the run.
    rateByDistance(beginnings, stretch === stretches[0] ? MOST_NEAR : 0, rate);
    rateByDistance(
      ends.sort((a, b) => b.order - a.order),
      0,
      rate,
    );
  }
}

function rateByDistance(nearestFirst: readonly Line[], offset: number, rate: Rate): void {
  nearestFirst.forEach((line, i) => {
    const isNotable = line.hasWritten || line.isTrouble || line.kind === 'process';
    rate(line, Math.max(SCORE.near - 2 * (offset + i), 2) + (isNotable ? SCORE.notable : 0));
  });
}

/** Whether a loop has been silent for more than twice its average period when the run ends. */
function hasStopped(loop: readonly Line[], end: number): boolean {
  const first = loop[0]?.at ?? 0;
  const last = loop.at(-1)?.at ?? 0;
  return end - last > (2 * (last - first)) / (loop.length - 1);
}
