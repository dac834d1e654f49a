/**
 * A node as the list of its inputs. Its objects cannot be copied, so forks share them. A fork that
 * finds that they have moved on builds its own, by a replay.
 */
import type { ServerObservation } from '../../invariants/index.ts';
import { exactText, finish, hashPlain, NotSimulatedError } from '../engine/index.ts';
import type { Forkable, Plain } from '../engine/index.ts';
import type { ClassCode } from './code.ts';
import type { Signer } from './host.ts';
import { LiveNode } from './live-node.ts';
import type { Input, Output, Start, Step } from './step.ts';
import { SyncedView } from './synced-view.ts';
import type { TimerSlots } from './timers.ts';
import { shown } from './values.ts';

export class Inputs implements Forkable {
  last: Step | null = null;
  live: LiveNode | null = null;
  /** What the last step has thrown. */
  failure: Error | null = null;
  /** What the last step has put out. */
  outputs: readonly Output[] = [];
  isWriting = false;
  routineTimers: TimerSlots['routine'] = [];
  hasDistantTimeout = false;
  /** The real time that the inputs have taken. Only the time limit may depend on it. */
  spentMs = 0;
  /** The last observation in the engine's terms. */
  observation: ServerObservation | null = null;
  synced = new SyncedView();
  readonly code: ClassCode;
  readonly start: Start;

  constructor(code: ClassCode, start: Start) {
    this.code = code;
    this.start = start;
  }

  get version(): number {
    return this.last?.number ?? 0;
  }

  fork(): Inputs {
    const copy = new Inputs(this.code, this.start);
    copy.last = this.last;
    copy.live = this.live;
    copy.failure = this.failure;
    copy.outputs = this.outputs;
    copy.isWriting = this.isWriting;
    copy.routineTimers = this.routineTimers;
    copy.hasDistantTimeout = this.hasDistantTimeout;
    copy.spentMs = this.spentMs;
    copy.observation = this.observation;
    copy.synced = this.synced.fork();
    return copy;
  }

  hash(lane: number): number {
    for (const step of stepsTo(this.last, ({ hashes }) => hashes !== null)) {
      const hashOf = (one: 0 | 1) =>
        finish(hashPlain(step.before?.hashes?.[one] ?? one, step.input, one));
      step.hashes = [hashOf(0), hashOf(1)];
    }
    return this.last?.hashes?.[lane] ?? 0;
  }

  toPlain(): Plain {
    return null;
  }

  take(input: Input, wall: number, steady: number, signer: Signer): readonly Output[] {
    const { last: before } = this;
    const live = this.live?.step === before ? this.live : this.replay(signer);
    const number = this.version + 1;
    const step: Step = {
      before,
      number,
      input,
      wall,
      steady,
      results: [],
      seen: null,
      hashes: null,
    };
    this.live = live;
    const outputs = live.play(step, signer);
    step.seen = live.seen;
    this.failure = live.process.failure;
    if (this.failure !== null && live.ports.hasTimedOut) {
      const again = this.replay(signer, 'all');
      again.play(step, signer);
      this.failure = again.process.failure ?? this.failure;
    }
    this.last = step;
    this.outputs = outputs;
    this.isWriting = live.ports.writes.length > 0;
    this.routineTimers = live.slots.routine;
    this.hasDistantTimeout = live.slots.hasDistantTimeout;
    return outputs;
  }

  /** New objects in the state after the last input. `stacks`: of which calls they are kept. */
  replay(signer: Signer, stacks: 'none' | 'timers' | 'all' = 'none'): LiveNode {
    const live = new LiveNode(this.code, this.start);
    live.ports.keepsStacks = stacks === 'all';
    if (stacks !== 'none') live.keepTimerFrames();
    for (const step of stepsTo(this.last, () => false)) {
      const { length } = step.results;
      live.play(step, signer);
      // An equal observation becomes the recorded object itself.
      if (live.seen !== step.seen) live.seen = shown(live.seen, step.seen) as Step['seen'];
      const { mismatch } = live;
      const hasSameOutputs = live.used === length && mismatch === null;
      if (live.seen === step.seen && hasSameOutputs && !live.process.failure) continue;
      const difference =
        live.process.failure?.message ??
        differenceOf(step.seen, live.seen, 'observe()') ??
        (mismatch && differenceOf(mismatch.first, mismatch.second, `in ${mismatch.what}, value`)) ??
        'it has sent or written something else';
      throw new NotSimulatedError(
        `${this.code.name} is not deterministic: with the same inputs, ${this.start.id} first ` +
          `differs after input ${step.number} (${inputText(step.input)}): ${difference}`,
        'not-deterministic',
      );
    }
    return live;
  }
}

/** The steps after the latest known one, in order. */
export function stepsTo(last: Step | null, isKnown: (step: Step) => boolean): Step[] {
  const steps: Step[] = [];
  for (let step = last; step !== null && !isKnown(step); step = step.before) steps.push(step);
  return steps.reverse();
}

export function inputText(input: Input): string {
  if (input.kind === 'message') return `${input.envelope.type} from ${input.from}`;
  if (input.kind === 'request') return `the command ${input.request.command.type}`;
  if (input.kind === 'timer') return `the timer ${input.name}`;
  if (input.kind === 'work') return `the end of ${input.name}`;
  return input.kind === 'start' ? 'its start' : 'the end of a write';
}

function differenceOf(first: unknown, second: unknown, place: string): string | null {
  if (Object.is(first, second)) return null;
  if (typeof first === 'object' && typeof second === 'object' && first && second) {
    for (const key of Object.keys({ ...first, ...second })) {
      const found = differenceOf(
        Reflect.get(first, key),
        Reflect.get(second, key),
        `${place}.${key}`,
      );
      if (found !== null) return found;
    }
  }
  return `${place} was ${exactText(first ?? null)}, and is now ${exactText(second ?? null)}`;
}
