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
import { mends } from './mends.ts';
import { endOf, type Examined, type Patient } from './patient.ts';

const QUESTION = 'Recovery procedure documented?';

export function recovery(patient: Patient, { well }: Cause): Finding {
  const { scenario, own } = patient;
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
  if (own.watch.stayedDown.length > 0) {
    const nodes = own.watch.stayedDown.join(' and ');
    const isWhole = own.violated === null && own.isComplete;
    const why = isWhole ? ', because nothing restarts them' : ' of the original run';
    evidence.push(seen(`${nodes} stayed down until the end${why}`));
  }
  // A violation ends the run early, so use the run with the fix instead.
  const shown = own.violated === null ? own : well?.run;
  if (own.violated !== null) evidence.push(seen(`original run: ${endOf(own)}`));
  if (own.watch.faults.size === 0) evidence.push(seen('the original run had no faults'));
  else if (shown !== undefined && shown.measured.served.length + shown.measured.unserved > 0) {
    evidence.push(seen(servedText(shown, shown !== own)));
  }
  const isServed = shown === undefined || isRecovered(patient, shown);
  if (!isServed) {
    for (const { text, scenario: changed } of mends(patient)) {
      const run = patient.run(changed);
      if (isRecovered(patient, run))
        remedies.push({ change: text, outcome: servedText(run, false) });
    }
  }
  if (isDocumented && !own.isComplete) {
    evidence.push(seen('max_events ended the original run early'));
    return finding('recovery', QUESTION, 'unknown', evidence);
  }
  const isGood = isDocumented && isServed;
  return finding('recovery', QUESTION, isGood ? 'yes' : 'no', evidence, isGood ? [] : remedies);
}

function servedAfter({ measured, watch }: Examined): number {
  return measured.served.filter(({ answeredMs }) => answeredMs > watch.lastFaultMs).length;
}

function isRecovered({ hasClients, scenario }: Patient, run: Examined): boolean {
  const isAsked = hasClients && scenario.workload !== undefined && run.measured.unserved > 0;
  return !isAsked || servedAfter(run) > 0;
}

function servedText(run: Examined, isCured: boolean): string {
  const cured = isCured ? 'with the fix, ' : '';
  const since = Math.round(run.watch.lastFaultMs);
  const served = plural(servedAfter(run), 'operation');
  return `${cured}${served} succeeded after the last fault (at ${since} ms)`;
}
