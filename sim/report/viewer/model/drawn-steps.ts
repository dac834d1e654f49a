/** Chooses the events that the diagram of a report draws. */
import { isMessage, arrowTo } from './arrows.ts';
import type { StoryLine } from './source.ts';
import type { Store } from './store.ts';

export interface DrawnSteps {
  /** The events in which the drawn messages arrive, in order. */
  readonly arrivals: readonly number[];
  /** The events after which the lanes show a node's status. */
  readonly steps: readonly number[];
}

/** Without a story, this many messages are drawn. They are looked for in `REACH` steps. */
const MOST_RECENT = 8;
const REACH = 200;
/** A story with more messages loses its first ones, until the reader selects an earlier line. */
const MOST_TOLD = 24;
/** A line can stand for hundreds of similar messages. */
const MOST_OF_LINE = 4;
/** These only open or close a connection. */
const HANDSHAKES = new Set(['Connect', 'Accept', 'End']);

/** Those of the story's lines up to `step`. If the story has no message, the last ones. */
export function drawnSteps(store: Store, lines: readonly StoryLine[], step: number): DrawnSteps {
  const told = lines.filter(({ isRecap }) => !isRecap);
  const messages = told.flatMap((line) => messagesOf(store, line));
  if (messages.length === 0) return recentSteps(store, step);
  const own = told.flatMap(({ event, events }) => event ?? events?.at(-1) ?? []);
  // The reader may select a message that the story omits. The page itself opens at the violation.
  const isChosen = step !== store.violation?.event && !own.includes(step) && isArrival(store, step);
  const past = ascending(isChosen ? [...messages, step] : messages).filter((i) => i <= step);
  const arrivals = past.slice(-MOST_TOLD);
  const since = past.length > MOST_TOLD ? firstSend(store, arrivals) : store.first;
  const facts = store.violation?.facts.flatMap(({ event }) => event ?? []) ?? [];
  const inLines = told.flatMap(({ events = [] }) => events.slice(-MOST_OF_LINE));
  const steps = ascending([since, ...own, ...inLines, ...facts, ...arrivals, step]);
  return { arrivals, steps: steps.filter((i) => i >= since && i <= step) };
}

function messagesOf(store: Store, { at, events = [] }: StoryLine): number[] {
  const all = events.filter((index) => isArrival(store, index));
  const told = store.header.protocol === 'programs' ? toldOfProgram(store, all, at) : all;
  return told.slice(0, MOST_OF_LINE);
}

/**
 * A line of programs also holds the untold messages that led to it, such as a client's login. A
 * request arrives after the line's time. Any other line tells the input at that very time.
 */
function toldOfProgram(store: Store, arrivals: readonly number[], at: number): number[] {
  const { at: times, cause } = store.columns;
  const withData = arrivals.filter(
    (index) => Number(times[index]) >= at && !HANDSHAKES.has(arrowTo(store, index).type),
  );
  const isPrompt = (index: number): boolean =>
    times[index] === at && withData.some((next) => cause[next] === index && times[next] !== at);
  return withData.filter((index) => !isPrompt(index));
}

function recentSteps(store: Store, step: number): DrawnSteps {
  const earliest = Math.max(store.first, step - REACH);
  const steps = Array.from({ length: step + 1 - earliest }, (_, i) => earliest + i);
  const arrivals = steps.filter((index) => isArrival(store, index)).slice(-MOST_RECENT);
  const since = arrivals.length < MOST_RECENT ? earliest : firstSend(store, arrivals);
  return { arrivals, steps: steps.filter((index) => index >= since) };
}

/** A message between two lanes, whose sending the page holds too. */
function isArrival({ columns, first, scanned }: Store, index: number): boolean {
  if (index < first || index >= scanned || !isMessage(Number(columns.kind[index]))) return false;
  const from = Number(columns.from[index]);
  return from >= 0 && from !== columns.actor[index] && Number(columns.cause[index]) >= first;
}

const firstSend = ({ columns }: Store, arrivals: readonly number[]): number =>
  Math.min(...arrivals.map((index) => Number(columns.cause[index])));

/** Without repeats, and without the -1 that stands for none. */
export const ascending = (numbers: readonly number[]): number[] =>
  [...new Set(numbers)].filter((one) => one >= 0).sort((a, b) => a - b);
