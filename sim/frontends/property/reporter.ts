/** What the plugin does, for the option `reporter` of fast-check 3 and 4. */
import * as fc from 'fast-check';
import { noteReported } from './caller.ts';
import { throwCounterexample } from './counterexample.ts';
import type { Collected } from './dropped.ts';
import { DEFAULT_RUNS } from './evidence.ts';
import { readOptions, type PluginOptions } from './options.ts';
import { takeEvidence } from './value-log.ts';
import { judgeProperty, type Judging } from './verdict.ts';

/** By `fc.RunDetails`, the evidence that the plugin has. Null once the plugin has judged it. */
export const collectedBy = new WeakMap<object, Collected | null>();

/**
 * Judges and reports a property under fast-check before 4.10: `fc.assert(property, { reporter })`.
 * There it takes the latest runs of the process, so asynchronous properties must not overlap. It
 * also judges the details that `fc.check` has returned.
 */
export function reporter<T>(details: fc.RunDetails<T>): void {
  report(details, { out: 'out' });
}

const ours = new WeakSet<object>([reporter]);

export function isOurReporter(given: object): boolean {
  return ours.has(given);
}

/**
 * Like `reporter`, with another folder and the options of `plugin`:
 * `{ seed: 1, reporter: reportingTo('traces') }`.
 */
export function reportingTo(
  folder: string,
  options: Omit<PluginOptions, 'out'> = {},
): <T>(details: fc.RunDetails<T>) => void {
  const read = readOptions('reportingTo', options, ['requireAllRuns', 'strict']);
  const made = <T>(details: fc.RunDetails<T>): void => report(details, { ...read, out: folder });
  ours.add(made);
  return made;
}

function report<T>(details: fc.RunDetails<T>, judging: Judging): void {
  noteReported();
  const { numRuns, numSkips, runConfiguration, errorInstance: cause } = details;
  // An interruption leaves two values uncounted: its own, and the next, unless it was the last.
  const left = (runConfiguration.numRuns ?? DEFAULT_RUNS) - numRuns;
  const uncounted = details.interrupted && !details.failed ? Math.min(2, left) : 0;
  const values = numRuns + numSkips + uncounted - (runConfiguration.examples?.length ?? 0);
  const collected = collectedBy.has(details) ? collectedBy.get(details) : takeEvidence(values);
  if (details.failed) {
    void throwCounterexample(details, judging.out);
    throw new Error(fc.defaultReportMessage(details), cause === null ? {} : { cause });
  }
  if (collected) void judgeProperty(details, collected, judging);
}
