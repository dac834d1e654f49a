/** Runs the steps of nodes with a time limit, and finds the line of an infinite loop. */
import inspector from 'node:inspector';
import { realMs, timeLimits } from '../support/io/index.ts';
import {
  beginTick,
  endTick,
  isolated,
  placeOfLoop,
  takeStepsInTime,
} from '../programs/node/index.ts';
import type { Signer } from './host.ts';
import { inputText, type Inputs } from './inputs.ts';
import type { Input, Output } from './step.ts';

interface Taking {
  readonly inputs: Inputs;
  readonly input: Input;
  readonly wall: number;
  readonly steady: number;
  readonly signer: Signer;
}

/** The time of a run that is one step, as a share of the time that its last event may add. */
const RUN_SHARE = 0.5;
/** A step may rebuild nodes from their inputs, so it also gets a multiple of their time. */
const REBUILDS = 4;

let isSupervised = false;
/** Set while a whole run is one step. A time limit cannot be extended, so the run ends first. */
let wholeRun: { readonly untilMs: number; readonly giveUp: () => never } | null = null;
/** Of the module that ran last: the most real time that the inputs of one node have taken. */
const longestNode = { file: '', ms: 0 };
let current: Taking | null = null;

/** One call costs as much as many events, so a search makes it once for a run. */
export function takeSteps(step: () => boolean, giveUp?: () => never): void {
  if (isSupervised) {
    while (step());
    return;
  }
  isSupervised = true;
  try {
    isolated(() => {
      // A breakpoint may last for any time.
      if (inspector.url() === undefined) takeLimitedSteps(step, giveUp);
      else while (step());
    });
  } finally {
    isSupervised = false;
    wholeRun = null;
    current = null;
    endTick();
  }
}

function takeLimitedSteps(step: () => boolean, giveUp?: () => never): void {
  const runMs = giveUp === undefined ? 0 : RUN_SHARE * timeLimits.patience;
  if (giveUp !== undefined) wholeRun = { untilMs: realMs() + runMs, giveUp };
  takeStepsInTime(
    step,
    explainTimeout,
    1 + (runMs + REBUILDS * longestNode.ms) / timeLimits.patience,
  );
}

export function supervised<Result>(work: () => Result): Result {
  let result!: Result;
  takeSteps(() => {
    result = work();
    return false;
  });
  return result;
}

export function takeInput(taking: Taking): readonly Output[] {
  if (!isSupervised) return supervised(() => takeInput(taking));
  const { inputs, input, wall, steady, signer } = taking;
  const beganMs = realMs();
  if (wholeRun !== null && beganMs > wholeRun.untilMs) wholeRun.giveUp();
  // A rebuild takes the earlier inputs again.
  const earlierMs = inputs.live?.step === inputs.last ? inputs.spentMs : 0;
  current = taking;
  beginTick();
  const outputs = inputs.take(input, wall, steady, signer);
  endTick();
  current = null;
  // The first start also compiles the module, which no rebuild repeats.
  noteTime(inputs, input.kind === 'start' ? 0 : earlierMs + realMs() - beganMs);
  return outputs;
}

function noteTime(inputs: Inputs, ms: number): void {
  const { file } = inputs.code;
  inputs.spentMs = ms;
  longestNode.ms = file === longestNode.file ? Math.max(longestNode.ms, ms) : ms;
  longestNode.file = file;
}

function explainTimeout(): string {
  const slow = 'a run does not end in time: look for an infinite loop, or shorten the duration';
  if (current === null) return slow;
  const { inputs, input, wall, steady, signer } = current;
  let hasEnded = false;
  const takeAgain = (): void => {
    inputs.fork().take(input, wall, steady, signer);
    hasEnded = true;
  };
  inputs.live = inputs.replay(signer);
  const place = placeOfLoop(takeAgain, true);
  if (hasEnded) return slow;
  return (
    `${place ?? inputs.code.file}: ${inputs.start.id} does not return from ${inputText(input)}: ` +
    'is there an infinite loop?'
  );
}
