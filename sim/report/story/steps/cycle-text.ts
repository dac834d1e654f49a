/** The last line of a stall's story: what repeats, between whom, and since when. */
import { EventKind, type World } from '../../../engine/index.ts';
import { ms, verb } from '../../../faults/index.ts';
import type { StoryLine } from '../../../trace/index.ts';
import { byName, count, namedEpoch, some } from '../format.ts';
import { groupBy } from '../group-by.ts';
import { epochsIn, type Repetition } from './cycle.ts';
import { actorName, inputOf } from './inputs.ts';
import { rowsOfText } from './rows.ts';
import type { Step } from './step.ts';
import { changesText, timerPlace } from './text.ts';

const MOST_ROWS = 16;
/** The links of one type of message have separate rows, unless that takes more than this. */
const MOST_VARIANTS = 2;
const MOST_NAMES = 7;
const MOST_PLACES = 3;
/** A cluster may need a few elections after a fault, so a smaller rise of an epoch says nothing. */
const LEAST_RISE = 3;
const MOST_RISES = 3;
/** The fields of each message are cut at the first of these lengths with which all types fit. */
const LENGTHS = [140, 70, 30, 0];

interface Sampled extends Repetition {
  readonly sender: string | null;
  readonly receiver: string;
  /** Its events among the recorded steps. */
  readonly events: readonly number[];
  /** Where a class has set this timer, from the second time on. */
  readonly places: readonly string[];
  /** The fields of its last message. */
  readonly lastFields: string;
  /** The fields of one of its messages. */
  readonly fields: string;
  /** What that message or timer has changed, and the protocol's note on it. */
  readonly result: string;
}

/** `calm`: the recorded steps after the last fault. Null if nothing repeats. */
export function cycleLine(
  world: World,
  repetitions: readonly Repetition[],
  calm: readonly Step[],
): StoryLine | null {
  if (repetitions.length === 0) return null;
  const steps = groupBy(calm, (step) => [idOf(step.sender, step.actors[0], step.type)]);
  const all = repetitions.map((one) => sampled(world, one, steps));
  const types = groupBy(all, ({ last, type }) => [`${last.kind} ${type}`]);
  const parts = [...types.values()].flatMap(variantsOf);
  const longest = LENGTHS.find((one) => fitting(parts, one).length === parts.length) ?? 0;
  const kept = fitting(parts, longest);
  const more = parts.length - kept.length;
  return {
    at: world.violation?.at ?? world.now,
    events: kept.flat().flatMap(({ events }) => events),
    text: 'this has repeated to the end, with the fields of one round:',
    details: [
      ...kept.map((part) => partText(part, longest)),
      ...(more === 0 ? [] : [`… and ${count(more, 'other')}`]),
    ],
  };
}

/** `n1 rises from view 1 to view 6; …`, or no row. The fields of one round cannot show that. */
export function risingEpochs(world: World, before: readonly (number | null)[]): string[] {
  const now = epochsIn(world);
  const rises = groupBy(world.nodeIds, (_, node) => {
    const [from, to] = [before[node] ?? null, now[node] ?? null];
    if (from === null || to === null || to - from < LEAST_RISE) return [];
    return [`from ${namedEpoch(world, from)} to ${namedEpoch(world, to)}`];
  });
  const texts = [...rises].map(
    ([rise, nodes]) => `${namesText(nodes)} ${verb(nodes.length, 'rises', 'rise')} ${rise}`,
  );
  const more = texts.length > MOST_RISES ? ['…'] : [];
  return texts.length === 0
    ? []
    : [`meanwhile ${[...texts.slice(0, MOST_RISES), ...more].join('; ')}`];
}

function idOf(sender: string | null, receiver: string | undefined, type: string): string {
  return `${sender} ${receiver} ${type}`;
}

/** The sample is the last recorded step, or else the last event, whose result is not known. */
function sampled(
  world: World,
  repetition: Repetition,
  steps: ReadonlyMap<string, readonly Step[]>,
): Sampled {
  const { sender, type, content } = inputOf(world, repetition.last);
  const receiver = actorName(world, repetition.last.actor) ?? '';
  const own = steps.get(idOf(sender, receiver, type)) ?? [];
  const common = {
    ...repetition,
    type,
    sender,
    receiver,
    lastFields: content,
    // The latest comes first, so that one replay of a node serves all.
    places: own.slice(1).toReversed().map(timerPlace).filter(Boolean),
    events: own.map(({ event }) => event),
  };
  const sample = own.length > 1 ? own.at(-1) : undefined;
  if (sample === undefined) return { ...common, fields: content, result: '' };
  const changes = changesText({ steps: [sample], main: sample }, receiver);
  const result = [changes, sample.decisions[0]?.text].filter(Boolean).join('; ');
  return { ...common, fields: sample.content, result: result && `${receiver} ${result}` };
}

/** A follower that is stuck gets other fields than those that keep up. */
function variantsOf(same: readonly Sampled[]): (readonly Sampled[])[] {
  const variants = [...groupBy(same, ({ lastFields }) => [lastFields]).values()];
  return variants.length > MOST_VARIANTS ? [same] : variants;
}

/** Messages come before timers, and the frequent before the rare. */
function fitting(parts: readonly (readonly Sampled[])[], longest: number): (readonly Sampled[])[] {
  const isTimer = ([first]: readonly Sampled[]): number =>
    Number(first?.last.kind === EventKind.timer);
  const ranked = parts.toSorted((a, b) => isTimer(a) - isTimer(b) || timesOf(b) - timesOf(a));
  const kept = new Set<readonly Sampled[]>();
  let rows = 0;
  for (const part of ranked) {
    const more = rowsOfText(partText(part, longest));
    if (rows + more > MOST_ROWS) continue;
    rows += more;
    kept.add(part);
  }
  return parts.filter((part) => kept.has(part));
}

function timesOf(part: readonly Sampled[]): number {
  return part.reduce((sum, { times }) => sum + times, 0);
}

/** `n1 → n3 InstallSnapshot index=7 (203 times since 2425 ms)` */
function partText(part: readonly Sampled[], longest: number): string {
  const sample = part.find((one) => one.result !== '') ?? part[0];
  const { type, last, fields, result } = sample as Sampled;
  const receivers = namesText(part.map(({ receiver }) => receiver));
  const senders = namesText(part.flatMap(({ sender }) => sender ?? []));
  const places = [...new Set(part.flatMap((one) => one.places))].slice(0, MOST_PLACES);
  const place = places.length === 0 || longest === 0 ? '' : ` (${places.join('; ')})`;
  const input =
    last.kind === EventKind.timer
      ? `the ${type} timer${place} of ${receivers} fires`
      : `${senders} → ${receivers} ${type} ${cut(fields, longest)}`.trimEnd();
  const sinceUs = Math.min(...part.map((one) => one.sinceUs));
  const outcome = result === '' || longest === 0 ? '' : `: ${cut(result, longest)}`;
  return `${input}${outcome} (${timesOf(part)} times since ${ms(sinceUs)})`;
}

function namesText(names: readonly string[]): string {
  const distinct = [...new Set(names)].toSorted(byName);
  return distinct.length > MOST_NAMES ? some(distinct) : distinct.join(' ');
}

/** The first words that fit. */
function cut(text: string, longest: number): string {
  if (text.length <= longest) return text;
  const end = text.lastIndexOf(' ', longest);
  return longest === 0 ? '' : `${text.slice(0, end > 0 ? end + 1 : longest)}…`;
}
