/**
 * Finds the packages whose loading takes most of a class's test. It compares the length of their
 * source with the number of events, and measures no time, so that the output repeats.
 */
import { addFact, countsOf, namesIn, runFact } from '../engine/index.ts';
import type { Tally, WithClassDetails, World } from '../engine/index.ts';
import { reason, type Reason } from '../reasons/index.ts';

/**
 * This much of a cheap package's source costs as much as an event: see `bench -- class-packages`.
 * A short package that works hard while it loads, such as bson, goes unnoticed.
 */
const CHARACTERS_PER_EVENT = 14_000;
/** A test that evaluates less source spends only a second or two on it. */
const LEAST_CHARACTERS = 200_000_000;
/** Each shared package is a risk, so the advice leaves out the smallest ones, up to this share. */
const UNNAMED_SHARE = 0.2;

export function tallyPackages({ protocol, nodes, counters }: World, tally: Tally): void {
  const { packages } = protocol as WithClassDetails;
  if (packages === undefined || packages.evaluated.size === 0) return;
  const starts = nodes.reduce((sum, { incarnation }) => sum + incarnation + 1, 0);
  addFact(tally, 'class-events', counters.events);
  for (const name of packages.shared) addFact(tally, runFact('package-shared', name));
  for (const [name, characters] of packages.evaluated) {
    addFact(tally, runFact('package-evaluated', name), starts * characters);
  }
}

export function slowPackageWarnings(tally: Readonly<Tally>): Reason[] {
  const largestFirst = Object.entries(countsOf(tally, 'package-evaluated'));
  const all = largestFirst.reduce((sum, [, characters]) => sum + characters, 0);
  const events = tally['class-events'] ?? 0;
  if (all < LEAST_CHARACTERS || all < CHARACTERS_PER_EVENT * events) return [];
  const packages: string[] = [];
  let unnamed = all;
  for (const [name, characters] of largestFirst) {
    if (unnamed <= UNNAMED_SHARE * all) break;
    packages.push(name);
    unnamed -= characters;
  }
  const list = JSON.stringify([...namesIn(tally, 'package-shared'), ...packages]);
  return [reason('packages-slow', { packages, list })];
}
