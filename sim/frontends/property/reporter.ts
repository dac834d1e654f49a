/** What the plugin does, for the option `reporter` of fast-check 3 and 4. */
import * as fc from 'fast-check';
import { throwCounterexample } from './counterexample.ts';
import { readOptions } from './options.ts';
import { evidenceOfPlugin, type PluginOptions } from './plugin.ts';
import { takeEvidence } from './value-log.ts';
import { reportGaps, type VerdictOptions } from './verdict.ts';
import { noteReporter } from './versions.ts';

/**
 * Like `plugin`, for fast-check before 4.10: `fc.assert(property, { reporter })`. Version 5 ignores
 * it. It judges the latest runs of the process, so asynchronous properties must not overlap.
 */
export function reporter<T>(details: fc.RunDetails<T>): void {
  report(details, 'out', {});
}

/**
 * Like `reporter`, with another folder: `{ seed: 1, reporter: reportingTo('traces') }`. With
 * `requireAllRuns`, a property that a time limit of fast-check interrupts is inconclusive. With
 * `strict`, so is one whose runs have left any check untested.
 */
export function reportingTo(
  folder: string,
  options: Omit<PluginOptions, 'out'> = {},
): <T>(details: fc.RunDetails<T>) => void {
  const read = readOptions('reportingTo', options, ['requireAllRuns', 'strict']);
  noteReporter(read.strict === true || read.requireAllRuns === true);
  return (details) => report(details, folder, read);
}

function report<T>(details: fc.RunDetails<T>, folder: string, options: VerdictOptions): void {
  const { numRuns, numSkips, runConfiguration, errorInstance: cause } = details;
  // fast-check generates a value before it looks at its time limit, and does not count that value.
  const uncounted = details.interrupted && !details.failed ? 1 : 0;
  const values = numRuns + numSkips + uncounted - (runConfiguration.examples?.length ?? 0);
  const groups = evidenceOfPlugin.get(details) ?? takeEvidence(values);
  if (!details.failed) return reportGaps(details, options, groups, folder);
  void throwCounterexample(details, folder);
  throw new Error(fc.defaultReportMessage(details), cause === null ? {} : { cause });
}
