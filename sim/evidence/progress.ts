/** Tells each stall that failed no run, and each check of progress that got no answer. */
import {
  CHECK_CUT,
  IDLE_LAG,
  LONG_TIMER,
  QUORUM_UNSTATED,
  TIMEOUT_UNSTATED,
} from '../engine/index.ts';
import { STALL_EXCUSED, STALLED, type Tally } from '../engine/index.ts';
import { described, reason, type Reason } from '../reasons/index.ts';
import { runFeatures } from './features.ts';
import { outcomesOfRuns, runsByCheck, untestedIn } from './outcomes.ts';

export function progressWarnings(tally: Readonly<Tally>): Reason[] {
  const told = [...doubtfulStalls(tally), ...excusedStalls(tally), ...cutChecks(tally)];
  if (tally.searched === undefined) return told;
  const decided = runsByCheck(tally, 'decided');
  const stalled = (cause: 'unasked' | 'idle'): [string, number][] =>
    Object.entries(runsByCheck(tally, 'stalled', cause));
  const open = Object.entries(runsByCheck(tally, 'open')).flatMap(([invariant, runs]) => {
    const checked = decided[invariant] ?? 0;
    // A check that every run has left open has a reason of its own.
    const isUntested = untestedIn(tally).includes(invariant);
    if (runs <= checked || isUntested) return [];
    return [reason('progress-left-open', { invariant, runs, checked }, runFeatures(tally))];
  });
  return [
    ...stalled('unasked').map(([invariant, runs]) =>
      reason(STALLED, { invariant, runs, checked: runs + (decided[invariant] ?? 0) }),
    ),
    ...told,
    ...stalled('idle').map(([invariant, runs]) => reason(IDLE_LAG, { invariant, runs })),
    ...open,
  ];
}

function doubtfulStalls(tally: Readonly<Tally>): Reason[] {
  return ([QUORUM_UNSTATED, TIMEOUT_UNSTATED] as const).flatMap((code) =>
    Object.entries(runsByCheck(tally, 'stalled', code)).map(([invariant, runs]) =>
      reason(code, { invariant, runs }),
    ),
  );
}

/** Each check is told once, with the fault that has excused it most often. */
function excusedStalls(tally: Readonly<Tally>): Reason[] {
  const excused = outcomesOfRuns(tally, 'excused');
  return Object.entries(runsByCheck(tally, 'excused')).map(([invariant, runs]) => {
    const fault = excused.find((one) => one.invariant === invariant)?.cause ?? '';
    const told = reason(STALL_EXCUSED, { invariant, runs, fault });
    if (fault !== LONG_TIMER) return told;
    const message =
      `${invariant} saw a stall in ${runs} of the runs, but ${fault} might still end it; ` +
      'read that run, or limit the backoff in the test';
    return { ...told, message };
  });
}

function cutChecks(tally: Readonly<Tally>): Reason[] {
  const byRun = runsByCheck(tally, 'cut', 'run');
  return Object.entries(runsByCheck(tally, 'cut')).flatMap(([invariant, runs]) => {
    const isByRun = byRun[invariant] === runs;
    // If every run has reached `max_events`, that is the reason of the whole test.
    if (isByRun && tally.cut === tally.runs) return [];
    const limit = isByRun ? '`max_events`' : 'its limit on events';
    const remedy = isByRun
      ? 'raise `max_events`'
      : 'use fewer nodes or clients, or send heartbeats less often';
    const message =
      `${invariant} reached ${limit} before its deadline in ${runs} of the runs, so a stall ` +
      'would have passed; look in that run for messages that answer each other without end, ' +
      `and if all of them are needed, ${remedy}`;
    return [described(CHECK_CUT, message, { invariant, runs })];
  });
}
