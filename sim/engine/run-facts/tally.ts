/**
 * Writes and reads the facts of runs. Monitors, threads and journals pass a fact as a string, and
 * only this file knows its form: the kind, a space, and then the name or the fields as JSON. So no
 * name that a user has chosen can turn one fact into another.
 */
import type { NamedFacts, PlainKind, RecordFacts } from './kinds.ts';

type Values = NamedFacts & RecordFacts;
type FactWithValue = `${keyof Values} ${string}`;
export type RunFact = PlainKind | FactWithValue;

/** How often each fact occurred. Tallies of many runs add up, across threads and machines. */
export type Tally = { [Kind in PlainKind]?: number } & Record<FactWithValue, number>;

/** A fact of a `PlainKind` needs no call: it is the name of its kind. */
export function runFact<Kind extends keyof Values>(kind: Kind, value: Values[Kind]): RunFact {
  if (typeof value !== 'object') return `${kind} ${String(value)}`;
  const fields = Object.keys(value).toSorted((a, b) => (a < b ? -1 : 1));
  return `${kind} ${JSON.stringify(value, fields)}`;
}

export function addFact(tally: Tally, fact: RunFact, count = 1): void {
  tally[fact] = (tally[fact] ?? 0) + count;
}

/** The tally of what one monitor's `tallied` has returned. */
export function tallyOf(facts: readonly string[] = []): Tally {
  const tally: Tally = {};
  for (const fact of facts) addFact(tally, fact as RunFact);
  return tally;
}

export function countOf<Kind extends keyof Values>(
  tally: Readonly<Tally>,
  kind: Kind,
  value: Values[Kind],
): number {
  return tally[runFact(kind, value)] ?? 0;
}

export function hasFact<Kind extends keyof Values>(
  tally: Readonly<Tally>,
  kind: Kind,
  value: Values[Kind],
): boolean {
  return countOf(tally, kind, value) > 0;
}

/** The counts of one kind by name. */
export function countsOf(tally: Readonly<Tally>, kind: keyof NamedFacts): Record<string, number> {
  return Object.fromEntries(textsOf(tally, kind));
}

/** The names in the facts of one kind, the most frequent first. */
export function namesIn(tally: Readonly<Tally>, kind: keyof NamedFacts): string[] {
  return textsOf(tally, kind).map(([name]) => name);
}

/** The facts of one kind with their counts, the most frequent first. */
export function recordsIn<Kind extends keyof RecordFacts>(
  tally: Readonly<Tally>,
  kind: Kind,
): (RecordFacts[Kind] & { count: number })[] {
  return textsOf(tally, kind).flatMap(([json, count]) => {
    const fields = fieldsIn(json) as RecordFacts[Kind] | null;
    return fields === null ? [] : [{ ...fields, count }];
  });
}

/** A user's monitor may count labels of its own, and one may begin with the name of a kind. */
function fieldsIn(json: string): unknown {
  try {
    return json.startsWith('{') ? JSON.parse(json) : null;
  } catch {
    return null;
  }
}

function textsOf(tally: Readonly<Tally>, kind: keyof Values): [text: string, count: number][] {
  const start = `${kind} `;
  // `Object.entries` takes four times as long, and a verdict asks for many kinds.
  return Object.keys(tally)
    .filter((fact) => fact.startsWith(start))
    .map((fact): [string, number] => [fact, tally[fact as RunFact] ?? 0])
    .filter(([, count]) => count > 0)
    .toSorted(([a, m], [b, n]) => n - m || (a < b ? -1 : 1))
    .map(([fact, count]) => [fact.slice(start.length), count]);
}
