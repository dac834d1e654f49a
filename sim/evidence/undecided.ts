/** Tells each check that gave up or was cut short, from the first run in which it did. */
import { handlersDoNotThrow, type AddedPhase, type Tally } from '../engine/index.ts';
import { described, reason, type Reason } from '../reasons/index.ts';
import type { Scenario } from '../scenario/index.ts';
import { number } from '../support/io/index.ts';
import { printable } from '../support/values/index.ts';
import { askedIfMost } from './asked.ts';
import { outcomesOfRuns, runsByCheck } from './outcomes.ts';

const PHASES: Readonly<Record<AddedPhase, string>> = {
  'bare-quorum': 'the phase in which only a quorum runs',
  'further-requests': 'the further requests after a check of progress',
  'lasting-faults': 'the watch for a stall under faults that never end',
  'long-run': 'the time that it adds to a run',
};

export function undecidedWarnings(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  return [
    ...checkersThatGaveUp(scenario, tally),
    ...checksCutShort(scenario, tally),
    ...abandonedPhases(tally),
  ];
}

/** Each check is told once, with its most frequent reason. */
function checkersThatGaveUp(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  const notes = outcomesOfRuns(tally, 'gave-up');
  return Object.entries(runsByCheck(tally, 'gave-up')).map(([invariant, runs]) => {
    const why = printable(notes.find((one) => one.invariant === invariant)?.cause ?? '');
    const message =
      `${invariant} could not decide ${number(runs)} of ${number(tally.runs ?? 0)} histories, so ` +
      `a violation in those would have passed: ${why}. It needs a short history in which each ` +
      'value is written once; a delete writes null, and a retry may write again. ' +
      `Change the workload, or write \`skip: [${invariant}]\``;
    const asked = askedIfMost(scenario, tally, [invariant], runs);
    return described('checker-gave-up', message, { invariant, runs, why, ...asked });
  });
}

function checksCutShort(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  const byCheck = runsByCheck(tally, 'cut-short');
  const [runs] = Object.values(byCheck);
  // If every run has reached `max_events`, that is the reason of the whole test.
  if (runs === undefined || tally.cut === tally.runs) return [];
  const invariants = Object.keys(byCheck);
  const asked = askedIfMost(scenario, tally, invariants, runs);
  return [reason('check-cut-short', { runs, invariants, ...asked })];
}

/** Each phase is told once, with its most frequent error. */
function abandonedPhases(tally: Readonly<Tally>): Reason[] {
  const notes = outcomesOfRuns(tally, 'abandoned');
  return Object.entries(PHASES).flatMap(([phase, name]) => {
    const own = notes.filter((one) => one.phase === phase);
    const [first] = own;
    if (first === undefined) return [];
    const { invariant, count: runs } = first;
    const error = printable(first.cause);
    const subject = invariant === handlersDoNotThrow.id ? 'Schism' : `for ${invariant}, Schism`;
    const message =
      `${subject} gave up ${name} in ${number(runs)} of the runs, so that has tested nothing: ` +
      error;
    return [described('added-phase-abandoned', message, { invariant, phase, runs, error })];
  });
}
