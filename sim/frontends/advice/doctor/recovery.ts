/** The recovery check: is there a description, and are clients served after the last fault? */
import type { Cause } from './cause.ts';
import {
  finding,
  plural,
  read,
  seen,
  type Evidence,
  type Finding,
  type Remedy,
} from './finding.ts';
import { recoveryActions } from './recovery-actions.ts';
import { summarizeOutcome, type VariantRun, type VariantRunner } from './variant-runner.ts';

const QUESTION = 'Recovery procedure documented?';

export function recovery(runner: VariantRunner, { finalFix }: Cause): Finding {
  const { scenario, original } = runner;
  const { description, lesson } = scenario;
  const isDocumented = description !== undefined || lesson !== undefined;
  const words = description?.split(/\s+/).length ?? 0;
  const evidence: Evidence[] = [
    read(
      isDocumented
        ? `the scenario has a description of ${words} ` +
            `words${lesson === undefined ? '' : ', and a lesson'}`
        : 'the scenario has no description',
    ),
  ];
  const remedies: Remedy[] = [];
  if (!isDocumented) {
    const change = 'add a description that explains how to recover from these faults';
    remedies.push({ change, outcome: null });
  }
  if (original.monitor.stayedDown.length > 0) {
    const nodes = original.monitor.stayedDown.join(' and ');
    const isWhole = original.violated === null && original.isComplete;
    const why = isWhole ? ', because nothing restarts them' : ' of the original run';
    evidence.push(seen(`${nodes} stayed down until the end${why}`));
  }
  // A violation ends the run early, so use the run with the fix instead.
  const shown = original.violated === null ? original : finalFix?.run;
  if (original.violated !== null)
    evidence.push(seen(`original run: ${summarizeOutcome(original)}`));
  if (original.monitor.faults.size === 0) evidence.push(seen('the original run had no faults'));
  else if (shown !== undefined && shown.measured.served.length + shown.measured.unserved > 0) {
    evidence.push(seen(servedText(shown, shown !== original)));
  }
  const isServed = shown === undefined || isRecovered(runner, shown);
  if (!isServed) {
    for (const { text, scenario: changed } of recoveryActions(runner)) {
      const run = runner.run(changed);
      if (isRecovered(runner, run))
        remedies.push({ change: text, outcome: servedText(run, false) });
    }
  }
  if (isDocumented && !original.isComplete) {
    evidence.push(seen('max_events ended the original run early'));
    return finding('recovery', QUESTION, 'unknown', evidence);
  }
  const isGood = isDocumented && isServed;
  return finding('recovery', QUESTION, isGood ? 'yes' : 'no', evidence, isGood ? [] : remedies);
}

function servedAfter({ measured, monitor }: VariantRun): number {
  return measured.served.filter(({ answeredMs }) => answeredMs > monitor.lastFaultMs).length;
}

function isRecovered({ hasClients, scenario }: VariantRunner, run: VariantRun): boolean {
  const isAsked = hasClients && scenario.workload !== undefined && run.measured.unserved > 0;
  return !isAsked || servedAfter(run) > 0;
}

function servedText(run: VariantRun, isFixed: boolean): string {
  const prefix = isFixed ? 'with the fix, ' : '';
  const since = Math.round(run.monitor.lastFaultMs);
  const served = plural(servedAfter(run), 'operation');
  return `${prefix}${served} succeeded after the last fault (at ${since} ms)`;
}
