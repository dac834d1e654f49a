/**
 * The evidence for `reporter`. fast-check gives a reporter the number of values, but neither the
 * values nor their arbitrary. So without the plugin, the arbitraries log their evidence here, and
 * the reporter takes that of the latest values.
 */
import type * as fc from 'fast-check';
import type { Collected } from './dropped.ts';
import { Evidence, FIRST_BIAS, type Source } from './evidence.ts';

interface Entry {
  readonly evidence: Evidence;
  readonly bias: number | undefined;
  values: number;
  /** The number of its last value, among all values of this process. */
  last: number;
}

/** Properties without a reporter never take their entries, so the oldest are dropped. */
const MOST_ENTRIES = 20_000;

let log: Entry[] = [];
let generated = 0;
/** The arbitraries of a property share a generator for one value, and then get a new one. */
const numbers = new WeakMap<fc.Random, number>();
const latest = new WeakMap<Source, Entry>();

/** Logs a new value, and returns the place for the evidence of its runs. */
export function logValue(source: Source, random: fc.Random, bias: number | undefined): Evidence {
  const number = numbers.get(random) ?? ++generated;
  numbers.set(random, number);
  const evidence = evidenceOfValue(source, number, bias);
  evidence.latestValue = number;
  return evidence;
}

function evidenceOfValue(source: Source, number: number, bias: number | undefined): Evidence {
  const before = latest.get(source);
  if (before?.last === number) return before.evidence;
  // No property begins with such a value, so it needs no entry of its own.
  if (bias !== undefined && bias > FIRST_BIAS && before?.bias === bias) {
    before.values++;
    before.last = number;
    return before.evidence;
  }
  const entry = { evidence: new Evidence(source), bias, values: 1, last: number };
  latest.set(source, entry);
  if (log.push(entry) > MOST_ENTRIES) log = log.slice(MOST_ENTRIES / 2);
  return entry.evidence;
}

/** A property has failed, so no reporter will ask what this arbitrary's runs left untested. */
export function forgetEvidence(source: Source): void {
  log = log.filter(({ evidence }) => evidence.source !== source);
  latest.delete(source);
}

/** Takes the evidence of the property that has just ended after `values`, by subject. */
export function takeEvidence(values: number): Collected {
  const recent = log.filter(({ last }) => last > generated - values);
  const sources = new Set(recent.map(({ evidence }) => evidence.source));
  const bySource = groupBy(log, ({ source }) => source);
  const whole = [...sources]
    .map((source) => lastEntries(bySource.get(source) ?? [], values))
    .filter((entries) => entries.length > 0);
  // Of asynchronous properties that run at the same time, the first to end reports first.
  const end = Math.min(...whole.map(([entry]) => entry?.last ?? Infinity));
  const ended = whole.filter(([entry]) => entry?.last === end);
  // With `oneof` or `chain`, no single arbitrary has made all values.
  const groups =
    ended.length > 0 ? ended : [...groupBy(recent, ({ source }) => source.subject.file).values()];
  const taken = new Set(groups.flat());
  log = log.filter((entry) => !taken.has(entry));
  for (const { evidence } of taken) latest.delete(evidence.source);
  return {
    groups: groups.map((entries) =>
      entries.toSorted((a, b) => a.last - b.last).map(({ evidence }) => evidence),
    ),
    firstValue: (ended.length > 0 ? end : generated) - values + 1,
  };
}

/** The entries of the last `values` values, the latest first. Empty if there are fewer. */
function lastEntries(entries: readonly Entry[], values: number): Entry[] {
  const found: Entry[] = [];
  let missing = values;
  for (const entry of entries.toReversed()) {
    found.push(entry);
    missing -= entry.values;
    if (missing <= 0) return found;
  }
  return [];
}

function groupBy<Key>(
  entries: readonly Entry[],
  keyOf: (evidence: Evidence) => Key,
): Map<Key, Entry[]> {
  const groups = new Map<Key, Entry[]>();
  for (const entry of entries) {
    const key = keyOf(entry.evidence);
    const group = groups.get(key) ?? [];
    group.push(entry);
    groups.set(key, group);
  }
  return groups;
}
