/** What a story says about the steps of a class: its timers, and lines of the source. */
import inspector from 'node:inspector';
import type { CallSource, ClassDetails, WithClassDetails } from '../engine/index.ts';
import { stepsTo, type Inputs } from './inputs.ts';
import { idleSigner } from './probe.ts';
import type { Step } from './step.ts';
import { supervised } from './supervise.ts';

export function detailsSince(inputs: Inputs, known: number): ClassDetails {
  const steps = stepsTo(inputs.last, ({ number }) => number <= known);
  const copy = inputs.fork();
  const { timerMs, dueBefore } = steps[0] ?? {};
  return {
    steps: inputs.version,
    timerMs,
    dueBefore,
    submissions: steps.flatMap(({ submissions = [] }) => submissions),
    source: () => sourceOf(withStacks(copy, steps)),
    timerFrames: () => withStacks(copy, steps)[0]?.timerFrames ?? [],
  };
}

export function timerTitle(inputs: Inputs, name: string, key: string): string {
  let { live } = inputs;
  if (live?.step !== inputs.last) {
    // A replay would stop at the user's breakpoints a second time.
    live = inspector.url() === undefined ? supervised(() => inputs.replay(idleSigner)) : null;
  }
  const timer = live?.slots.find(name, key);
  return (timer && live?.slots.titleOf(timer)) ?? name;
}

export const pendingTimers: NonNullable<WithClassDetails<Inputs>['pendingTimers']> = (inputs) => {
  // A replay would stop at the user's breakpoints a second time.
  const isDebugged = inspector.url() !== undefined && inputs.live?.step === inputs.last;
  const live = (isDebugged && inputs.live) || supervised(() => inputs.replay(idleSigner, 'timers'));
  return live.timers.all.map((timer) => ({
    name: live.slots.titleOf(timer),
    delayMs: timer.ms,
    frames: live.timerFrames.get(timer) ?? [],
  }));
};

function withStacks(inputs: Inputs, steps: readonly Step[]): readonly Step[] {
  // A replay would stop at the user's breakpoints a second time.
  if (inspector.url() === undefined && steps.some(({ sources }) => sources === undefined)) {
    supervised(() => inputs.replay(idleSigner, 'all'));
  }
  return steps;
}

function sourceOf(steps: readonly Step[]): CallSource | undefined {
  const all = steps.flatMap(({ sources = [] }) => sources).filter((one) => one.frames.length > 0);
  // An earlier write often only stores a new term.
  return all.findLast(({ kind }) => kind === 'write') ?? all[0];
}
