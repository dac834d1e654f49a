/** Ends a function of a user's protocol, state machine or rule that never returns. */
import { EndlessError, NotSimulatedError } from '../../engine/index.ts';
import {
  endsWithin,
  hasTimeLimit,
  realMs,
  takeSlices,
  timeLimits,
} from '../../support/io/index.ts';
import { calls } from './calls.ts';
import { LoopFinder } from './loop-finder.ts';

/** The time of a run that is one step, as a share of the time that its last call may add. */
const RUN_SHARE = 0.1;
/** With less of the processor than this share of its time, a step has hardly run. */
const LEAST_SHARE = 0.1;

/** Reading the clock takes as long as a short call, so only one call in this many does. */
const CALLS_A_LOOK = 16;

let callCount = 0;
/** It slows the compiler, so it starts with the first step. Programs take none here. */
let finder: LoopFinder | null = null;
/** Set while a whole run is one step. A time limit cannot be extended, so the run ends first. */
let wholeRun: { readonly untilMs: number; readonly giveUp: () => never } | null = null;

/** Loaded lazily, because most commands do not need it. */
const inspector = () => process.getBuiltinModule('node:inspector');

/** Limits all later calls, except under a debugger, where a breakpoint may last for any time. */
export function limitCalls(): void {
  if (inspector().url() === undefined) calls.limit ??= { takeSteps, coversCall };
}

function coversCall(): boolean {
  callCount = (callCount + 1) % CALLS_A_LOOK;
  if (callCount === 0 && wholeRun !== null && realMs() > wholeRun.untilMs) wholeRun.giveUp();
  return hasTimeLimit();
}

function takeSteps(step: () => boolean, giveUp?: () => never): void {
  if (hasTimeLimit()) {
    while (step());
    return;
  }
  finder ??= new LoopFinder(new (inspector().Session)());
  const runMs = giveUp === undefined ? 0 : RUN_SHARE * timeLimits.patience;
  let before = process.threadCpuUsage();
  calls.callee = null;
  wholeRun = giveUp === undefined ? null : { untilMs: realMs() + runMs, giveUp };
  const measured = (ms: number, slice: () => void): boolean => {
    before = process.threadCpuUsage();
    return endsWithin(ms, slice);
  };
  try {
    if (takeSlices(step, runMs + timeLimits.patience, measured)) return;
  } finally {
    wholeRun = null;
  }
  const { user, system } = process.threadCpuUsage(before);
  const hasComputed = (user + system) / 1000 >= LEAST_SHARE * timeLimits.patience;
  // A run that has only been kept waiting is made again.
  if (!hasComputed) giveUp?.();
  throw hasComputed ? loopError() : new NotSimulatedError(waitText());
}

function loopError(): EndlessError {
  const { callee, node } = calls;
  if (callee === null) {
    return new EndlessError(
      'a run does not end in time: look for an infinite loop, or shorten the duration',
    );
  }
  const { module, what } = callee;
  const place = finder?.placeOfLoop(timeLimits.patience) ?? module;
  const text = node === null ? `${what} does not return` : `${node} does not return from ${what}`;
  const message = `${place}: ${text}: is there an infinite loop?`;
  return new EndlessError(message, 'limit', { endlessFunction: what });
}

function waitText(): string {
  const { callee } = calls;
  const what = callee === null ? 'a step of the run' : `${callee.module}: ${callee.what}`;
  return (
    `${what} has waited for ${timeLimits.patience / 1000} s without computing; ` +
    'unless it blocks, the machine may be too busy: run the test again'
  );
}
