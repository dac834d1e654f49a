/** Runs the steps of nodes with a time limit, and finds the line of an infinite loop. */
import inspector from 'node:inspector';
import { beginTick, endTick, isolated, placeOfLoop, takeStepsInTime } from '../node/index.ts';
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

let isSupervised = false;
let current: Taking | null = null;

/** One call costs as much as many events, so a search makes it once for a run. */
export function takeSteps(step: () => boolean): void {
  if (isSupervised) {
    while (step());
    return;
  }
  isSupervised = true;
  try {
    isolated(() => {
      // A breakpoint may last for any time.
      if (inspector.url() === undefined) takeStepsInTime(step, explainTimeout);
      else while (step());
    });
  } finally {
    isSupervised = false;
    current = null;
    endTick();
  }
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
  current = taking;
  beginTick();
  const outputs = taking.inputs.take(taking.input, taking.wall, taking.steady, taking.signer);
  endTick();
  current = null;
  return outputs;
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
