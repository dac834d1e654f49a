/** Turns the lines of a run of programs into those of its story: cuts, folds and words them. */
import { waitsForProgress, FINAL_CHECK, type Violation, type World } from '../../engine/index.ts';
import { ms } from '../../faults/index.ts';
import type { StoryLine } from '../../trace/index.ts';
import { fold, loopsOf, repeatsText } from './fold.ts';
import { count } from '../../report/story/index.ts';
import { conflictOf } from './history.ts';
import { omittedTexts } from './omitted.ts';
import { orderNotes } from './order.ts';
import { ownersOf, tellersOf } from './owners.ts';
import type { PackageStatements } from './packages.ts';
import { cutByPhase, type Start } from './phases.ts';
import { joinSteps } from './raft-lines.ts';
import { raftAbridger } from './raft-messages.ts';
import { selectLines, type Question } from './select.ts';
import { shortener } from './shorten.ts';
import type { Sources } from './sources.ts';
import type { Line, Timeline } from './timeline.ts';
import { hidesBytes, isUndecoded, withoutBytes } from './undecoded.ts';
import type { Harm } from '../../report/story/index.ts';
import { groupBy } from '../../report/story/index.ts';
import { namedBy } from './words.ts';

export interface Run {
  readonly world: World;
  readonly timeline: Timeline;
  readonly lines: readonly Line[];
  /** That of each node. */
  readonly programs: readonly string[];
  /** Gives the statements among these lines their places in the user's code. */
  readonly place: (lines: Iterable<Line>) => void;
  /** Knows the statements of packages, among the lines that have been placed. */
  readonly packages: PackageStatements;
}

export interface Failure {
  readonly violation: Violation;
  readonly sources: Sources;
  readonly harm: Harm | null;
  /** The programs were waited for until the end. */
  readonly waits: boolean;
  /** The lines that the final state refers to. */
  readonly held: readonly Line[];
  readonly start: Start | null;
  /** The number of lines that the final state leaves for the story. */
  readonly room: number;
  /** The number of lines from the middle of very long logs, which the timeline lacks. */
  readonly flooded: number;
}

interface Moments {
  readonly moments: StoryLine[];
  /** What they leave out. */
  readonly notes: readonly string[];
}

/** The lines of a story. A passing run with more shows only faults and exits. */
export const PAGE = 40;
/** A run of up to this many events is told whole. */
const SHORT_RUN = 60;

export function momentsOfPass(run: Run, flooded: number): Moments {
  const { lines, programs, timeline } = run;
  const isShown = ({ kind }: Line) =>
    lines.length <= PAGE || kind === 'fault' || kind === 'process';
  const shown = lines.filter(isShown);
  const { groups } = fold(
    shown,
    { kept: new Set(shown), isScored: false },
    loopsOf(shown, programs),
  );
  const owners = ownersOf(lines, timeline.steps, Infinity);
  const omitted = lines.filter((line) => !isShown(line));
  return { moments: worded(run, groups, owners), notes: omittedTexts(omitted, flooded) };
}

export function momentsOfFailure(run: Run, failure: Failure): Moments {
  const { world, timeline, programs } = run;
  const { violation, sources, harm, waits } = failure;
  const isFinal = violation.invariant === FINAL_CHECK;
  const cut = harm?.isLasting === true ? harm : null;
  const events = new Set(harm ? [harm.first] : sources.factEvents(world, violation));
  if (cut !== null) events.add(cut.last);
  // A history is checked later than the reply that violates it.
  const until = cut?.at ?? (waits ? world.now : violation.at);
  const past = run.lines.filter(({ at }) => at <= until);
  const cited = new Set([...events, ...conflictOf(world).map(({ invokeEvent }) => invokeEvent)]);
  const isCited = (line: Line): boolean =>
    line.isFact === true ||
    failure.held.includes(line) ||
    [line.event, ...line.inputs].some((event) => cited.has(event));
  const phases = cutByPhase(past, { world, start: failure.start, until, isCited });
  const hidesConnections = past.some(isUndecoded) && hidesBytes(world);
  const isNoise = (line: Line): boolean =>
    phases.has(line) ||
    (hidesConnections && (isUndecoded(line) || line.kind === 'connection')) ||
    // A shrink by events has removed its arrival.
    (timeline.hasSlowNodes && line.isUnreceived === true);
  const lines = past.filter((line) => !isNoise(line));
  const tellers = tellersOf(lines);
  for (const event of harm === cut ? events : []) {
    const teller = tellers.get(event);
    if (teller !== undefined) teller.isFact = true;
  }

  const lastEvent = timeline.steps.findLastIndex(({ at }) => at <= until);
  // The trace ends before the wait of `finally`.
  const steps = isFinal ? timeline.steps.slice(0, violation.event + 1) : timeline.steps;
  const loops = loopsOf(lines, programs);
  const closing = closingLines(failure, world.now, steps.length - 1 - lastEvent);
  const question: Question = {
    events,
    // The facts of a rule are all observed states.
    named: namedBy(isRule(violation) ? { ...violation, facts: [] } : violation),
    waits,
    isShort: lastEvent < SHORT_RUN,
    held: failure.held,
    followed: waitsForProgress(world, violation.invariant)
      ? []
      : lines.filter(({ event }) => cut || event < steps.length),
    rateSources: (rate) => sources.rate(world, events, lines, rate),
  };
  const selection = selectLines(lines, loops, question, failure.room - closing.length);
  const { groups, omitted } = fold(lines, selection, loops);

  const owners = ownersOf(lines, steps, lastEvent);
  const later = steps.map(({ index }) => index).filter((event) => !owners.has(event));
  const moments = [
    ...worded(run, groups, owners),
    ...closing.map((line, i) => ({ ...line, details: [], events: i === 0 ? later : [] })),
  ];
  const left = [...omitted, ...past.filter(isNoise)];
  return { moments, notes: omittedTexts(left, failure.flooded, selection.isScored, phases) };
}

const isRule = ({ invariant }: Violation): boolean => /^(?:always|eventually)\//.test(invariant);

/** `laterEvents`: the number of those that follow the last line. */
function closingLines({ violation, harm }: Failure, now: number, laterEvents: number) {
  const { invariant, message, at } = violation;
  const recap = { at, text: `violation of ${invariant}: ${message}`, isRecap: true } as const;
  if (invariant !== FINAL_CHECK) return [recap];
  const later = laterEvents > 0 ? `, ${count(laterEvents, 'event')} later` : '';
  const line =
    harm?.isLasting === true
      ? {
          at: harm.at,
          event: harm.last,
          text: `the check \`finally\` now fails as it does at the end${later}`,
        }
      : { at: now, text: `the check \`finally\` still fails after a wait of ${ms(now - at)}` };
  return [line, { ...recap, at: now }];
}

/** `owners`: the line of each event. */
function worded(run: Run, groups: readonly Line[][], owners: Map<number, Line>): StoryLine[] {
  const { world, timeline, lines } = run;
  const named = world.violation ? namedBy(world.violation) : new Set<string>();
  const shorten = shortener(lines, named);
  const owned = groupBy([...owners], ([, line]) => [line]);
  const hides = hidesBytes(world);
  const shown = groups.map(([first]) => first as Line);
  const notes = orderNotes(shown, run.lines);
  const abridge = raftAbridger(shown);
  run.place(shown);
  const told = groups.map((group): StoryLine => {
    const first = group[0] as Line;
    const { at, place, statement, remark, isFact } = first;
    const short = shorten(run.packages.abridge(abridge(first), named));
    const text = timeline.sentence(first, hides ? withoutBytes(short) : short);
    const suffix = (notes.get(first) ?? '') + repeatsText(group);
    const events = group.flatMap((line) => owned.get(line) ?? []).map(([event]) => event);
    return {
      at,
      text: `${text}${suffix}${remark === undefined ? '' : `  ← ${remark}`}`,
      details: [],
      events: events.sort((a, b) => a - b),
      ...(isFact && { mark: 'fact' }),
      ...(place && { place }),
      ...(statement && { statement }),
    };
  });
  return joinSteps(told, groups);
}
