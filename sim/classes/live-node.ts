/** The running objects of one node. It plays one step at a time. */
import { basename } from 'node:path';
import { inspect } from 'node:util';
import type { ClassDetails, Frames, NodeId, Plain, Request, Response } from '../engine/index.ts';
import { noteInputKind, UncopyableError, type Timer, type Timers } from '../programs/node/index.ts';
import type { ClassCode } from './code.ts';
import { callersNow, CREATE, currentFrames, isBugInSubmit, mistake } from './errors.ts';
import { HostPorts, type Owner, type Signer } from './host.ts';
import { bodyOf, type Envelope } from './messages.ts';
import { ClassProcess } from './process.ts';
import { guardThis, resultText, saysFailure, shapeProblem } from './returned.ts';
import { commandFact, emptyFieldsOf } from './slips.ts';
import type { Input, Output, Start, Step } from './step.ts';
import { TICKS, TimerSlots, type Called } from './timers.ts';
import { END_OF_TURN, Turns } from './turns.ts';
import type { CreateNode, HostedNode } from './types.ts';
import { isFields, restored, shown, stored } from './values.ts';
import type { Builtins, Fields } from './values.ts';
import { OpenWork } from './work.ts';

type DueBefore = NonNullable<ClassDetails['dueBefore']>;
type Submission = NonNullable<ClassDetails['submissions']>[number];

/** Their answer is null, whatever `submit` returns. */
const WRITES = new Set(['put', 'delete', 'append']);
/** A node that was long overdue does not catch up with more timers than this in one event. */
const MOST_TIMERS = 200;
/** The call of `setTimeout` may be in a wrapper, so its caller is told too. */
const TIMER_FRAMES = 2;
/** The writes and timers for which the user's function may wait. */
const MOST_WAITS = 200;
/** The reads and other work for which that function or `observe` may wait within one event. */
const MOST_WORK = 10_000;
/** The search and the timeline send commands too, and read an answer only for the history. */
const CLIENT = /^c\d+$/;
const NO_ANSWER =
  'it returned undefined, but a client needs an answer: return the result or null, or else ' +
  '`new Promise(() => {})` if the class does not tell it';
const NEVER_READY =
  'its promise never settles. A node gets no message until then, so do not await a peer, an ' +
  "election or the node's main loop";

export class LiveNode implements Owner {
  readonly builtins: Builtins;
  readonly timers: Timers;
  readonly work = new OpenWork();
  readonly process: ClassProcess;
  readonly ports: HostPorts;
  /** The step that it plays, or has played last. */
  step!: Step;
  /** Null until the user's function has returned it. */
  node: HostedNode | null = null;
  seen: Fields | null = null;
  /** The known fields that its first observation has had as undefined. */
  emptyFields: readonly string[] | null = null;
  /** How many of the step's results it has used. */
  used = 0;
  /** In a replay: the first value that it has sent or written, and that differs from the record. */
  mismatch: { readonly what: string; readonly first: Plain; readonly second: Plain } | null = null;
  private readonly code: ClassCode;
  private readonly start: Start;
  readonly slots: TimerSlots;
  /** Where each timer was set, if a replay keeps that. */
  readonly timerFrames = new WeakMap<Timer, Frames>();
  private readonly turns = new Turns(this.work);
  /** In this step no message could arrive between two turns of the event loop. */
  private isUndisturbed = false;
  /** The messages and requests that have arrived before the node was ready. */
  private readonly early: Input[] = [];
  private outputs: Output[] = [];
  private hasActed = false;
  private lastFired: Called = { _onTimeout: null };
  /** The invariants must see each observation, so no further timer fires in this step. */
  private hasChanged = false;
  private isObserving = false;
  private signer!: Signer;
  /** The realm flushes it after the last promise reaction of a tick. */
  private readonly observer = { flush: (): void => this.observe() };

  constructor(code: ClassCode, start: Start) {
    this.code = code;
    this.start = start;
    this.builtins = code.builtins;
    this.process = new ClassProcess(code, start.id, start.seed, (text) => this.print(text), {
      deferWork: (what, done) => this.work.add(what, done),
      mayRunImmediates: () =>
        this.turns.mayRunImmediates(!this.isUndisturbed && !this.isObserving, this.step.steady),
    });
    this.timers = this.process.instance.timers;
    this.ports = new HostPorts(this, start);
    this.slots = new TimerSlots(this.timers, this.ports.onTimeout);
  }

  keepTimerFrames(): void {
    this.timers.onSet = (timer) => {
      // A story names a timer often, so its place is short.
      const frames = callersNow(this.code).slice(0, TIMER_FRAMES);
      const short = frames.map(({ file, line }) => ({ file: basename(file), line }));
      this.timerFrames.set(timer, short);
    };
  }

  play(step: Step, signer: Signer): readonly Output[] {
    const { input } = step;
    const isStarting = this.node === null;
    noteInputKind(input.kind);
    this.step = step;
    this.signer = signer;
    this.outputs = [];
    this.used = 0;
    if (this.ports.keepsStacks) step.sources = [];
    this.hasActed = false;
    this.hasChanged = false;
    this.isUndisturbed = isStarting || (input.kind === 'timer' && input.name === TICKS);
    if (input.kind !== 'timer' && !isEndOfTurn(input)) this.turns.noteInput();
    if (input.kind === 'written' || input.kind === 'work') {
      const resume = input.kind === 'work' ? this.work.take(input) : this.ports.writes.shift();
      if (resume) this.tick(step.steady, resume);
    } else if (input.kind !== 'timer') this.tick(step.steady, () => this.deliver(input));
    else if (input.name === TICKS) this.fireUntilAction();
    else this.fireUpTo(this.slots.find(input.name, input.key));
    if (this.node === null && !this.ports.hasFailedWrite) this.expectProgress();
    const silent = input.kind === 'timer' && !this.hasActed && !this.hasChanged ? input.name : null;
    this.slots.update(this.outputs, isStarting, silent);
    noteInputKind(null);
    return this.outputs;
  }

  emit(output: Output): void {
    this.hasActed ||= !isEndOfTurn(output);
    this.outputs.push(output);
    if (this.ports.keepsStacks && (output.kind === 'write' || output.kind === 'send')) {
      this.step.sources?.push({ kind: output.kind, frames: callersNow(this.code) });
    }
  }

  recorded<Result extends Plain>(what: string, make: (signer: Signer) => Result): Result {
    const { results } = this.step;
    try {
      if (this.used === results.length) results.push(make(this.signer));
      return results[this.used++] as Result;
    } catch (error) {
      this.blame(what, (error as Error).message + currentFrames());
      throw error;
    }
  }

  copied(what: string, value: unknown, old?: Plain): Plain {
    const isReplay = this.used < this.step.results.length;
    const first = this.recorded(what, () => stored(value, old));
    const second = isReplay ? stored(value, first) : first;
    if (!Object.is(first, second)) this.mismatch ??= { what, first, second };
    return first;
  }

  private expectProgress(): void {
    const canGoOn = this.ports.writes.length > 0 || this.timers.next < Infinity;
    if (canGoOn && this.step.number - this.early.length < MOST_WAITS) return;
    this.blame(CREATE, `at ${this.start.id}, ${NEVER_READY}`);
  }

  private print(text: string): void {
    this.outputs.push({ kind: 'print', text });
  }

  private blame(what: string, text: string): void {
    this.process.failure ??= mistake(this.code, what, text);
  }

  private tick(steady: number, act: () => void): void {
    const { process, step } = this;
    const wall = step.wall + (steady - step.steady);
    if (process.failure === null) this.ports.hasJustFailed = false;
    let next: (() => void) | null = act;
    for (let left = MOST_WORK; next !== null; left--) {
      if (!this.isObserving) process.instance.pendingOutput.push(this.observer);
      process.run(wall, steady, next);
      if (this.isObserving) process.run(wall, steady, () => {});
      // No message reaches a node that starts or is being observed, so its work needs no event.
      const waits = (this.node === null || this.isObserving) && process.failure === null;
      next = waits && left > 0 ? this.work.takeEarly() : null;
    }
    for (const event of this.work.takeFresh()) this.emit(event);
    if (this.isObserving) this.blame('observe', 'it must not wait for a timer, message or write');
  }

  private fireUpTo(last: Timer | undefined): void {
    if (last === undefined) return;
    const { at, order } = last;
    const now = Math.max(at, this.step.steady);
    const isPending = (): boolean => last.index >= 0 && last.order === order;
    let before: Omit<DueBefore, 'isAlone'> | undefined;
    let hasFired = false;
    while (isPending() && !this.hasChanged) {
      const late = now - this.turns.pollingSince;
      const dueAt = this.timers.next;
      const timer = this.fireNext(now);
      hasFired = timer === last;
      if (timer === null) before = { name: END_OF_TURN, isTimer: false, lateMs: late };
      else if (!hasFired)
        before = { name: this.slots.titleOf(this.lastFired), isTimer: true, lateMs: now - dueAt };
    }
    if (before !== undefined) this.step.dueBefore = { ...before, isAlone: !hasFired };
    this.slots.renew(last);
  }

  /** Each timer fires at its own time, as if the network had been silent meanwhile. */
  private fireUntilAction(): void {
    const { timers, step, process } = this;
    let last: Timer | null = null;
    for (let count = 0; count < MOST_TIMERS && !this.hasActed; count++) {
      if (timers.next > step.steady || this.hasChanged) break;
      last = this.fireNext(Math.max(timers.next, process.instance.steady)) ?? last;
    }
    if (last === null) return;
    const name = this.slots.titleOf(this.lastFired);
    const heldMs = step.steady - process.instance.steady;
    step.dueBefore = { name, isTimer: true, lateMs: 0, heldMs, isAlone: true };
  }

  /** Runs the immediates that wait, or else the earliest timer, which it returns. */
  private fireNext(now: number): Timer | null {
    const { turns, process } = this;
    if (turns.isPolling && process.failure === null) {
      this.tick(now, () => turns.end());
      return null;
    }
    const timer = this.timers.take(Infinity) as Timer;
    this.lastFired = { _onTimeout: timer._onTimeout };
    this.step.timerMs = timer.ms;
    if (this.ports.keepsStacks) this.step.timerFrames = this.timerFrames.get(timer) ?? [];
    if (!process.instance.endsPause(timer)) turns.noteInput();
    this.tick(now, () => process.instance.fire(timer));
    return timer;
  }

  private deliver(input: Input): void {
    const { node } = this;
    if (input.kind === 'start') this.create();
    else if (input.kind === 'message' && input.envelope.$reply !== undefined) {
      this.ports.takeReply(input.from, input.envelope);
    } else if (node === null) this.early.push(input);
    else if (input.kind === 'message') this.receive(node, input.from, input.envelope);
    else if (input.kind === 'request') this.submit(node, input.request);
  }

  private create(): void {
    const create = () =>
      this.process.load((exported) => (exported['default'] as CreateNode)(this.ports.host));
    const accept = (node: unknown): void => {
      const problem = shapeProblem(node);
      if (problem !== null) return this.blame(CREATE, problem);
      this.node = guardThis(node as HostedNode, (text) => this.blame(CREATE, text));
      for (const input of this.early.splice(0)) this.deliver(input);
    };
    // Only a recovery that fails is a finding.
    this.attempt(create, accept, (error) =>
      this.start.incarnation === 0 && !this.ports.hasFailedWrite
        ? this.blame(CREATE, textOf(error))
        : this.crash(error),
    );
  }

  private receive(node: HostedNode, from: NodeId, request: Envelope): void {
    const reply = (value: unknown): void => {
      if (request.$call !== undefined) this.ports.reply(from, request, value);
    };
    const message = restored(bodyOf(request), this.builtins);
    this.attempt(() => node.receive(from, message), reply, this.crash);
  }

  private submit(node: HostedNode, request: Request): void {
    const { client, sequence, command } = request;
    if (node.submit === undefined) {
      return this.blame(CREATE, 'the scenario sends commands, so it must return submit too');
    }
    const respond = (response: Response): void => this.emit({ kind: 'respond', request, response });
    const note = (stage: Parameters<typeof commandFact>[1], error?: string): void => {
      this.outputs.push({ kind: 'fact', fact: commandFact(command.type, stage, error) });
    };
    note('submitted');
    let returned: unknown;
    const submit = (): unknown =>
      (returned = node.submit?.(restored(command, this.builtins) as never, { client, sequence }));
    const answer = (result: unknown): void => {
      this.noteSubmission(request, 'returned', resultText(result));
      note(saysFailure(result) ? 'refused' : 'returned');
      if (!CLIENT.test(client) && request.isInHistory !== true) return;
      if (returned === undefined) return this.blame('submit', NO_ANSWER);
      if (saysFailure(result)) return respond({ type: 'error', code: 'QUORUM_UNREACHABLE' });
      const value = WRITES.has(command.type) ? null : this.recorded('submit', () => shown(result));
      respond({ type: 'ok', value });
      const { confirmed = [] } = this.step;
      const isNew = WRITES.has(command.type) && !confirmed.includes(request);
      if (isNew) this.step.confirmed = [...confirmed, request];
    };
    this.attempt(submit, answer, (error) => {
      const isRefused = (error as Error | null)?.name === 'NoEffect';
      // Refusals are frequent, and writing a stack is slow.
      const text = isRefused && error instanceof Error ? String(error) : textOf(error);
      if (isBugInSubmit(text)) return this.crash(error);
      const firstLine = text.split('\n', 1).join('');
      this.noteSubmission(request, 'threw', firstLine);
      this.print(`submit rejected: ${firstLine}`);
      if (isRefused) note('refused');
      else note('threw', firstLine);
      respond({ type: 'error', code: isRefused ? 'LEADER_NOT_FOUND' : 'QUORUM_UNREACHABLE' });
    });
  }

  /** Keeps it for the story. A replay of the step replaces it. */
  private noteSubmission(request: Request, ending: Submission['ending'], text: string): void {
    if (CLIENT.test(request.client)) return;
    const { sequence } = request;
    const others = this.step.submissions?.filter((one) => one.sequence !== sequence) ?? [];
    this.step.submissions = [...others, { sequence, ending, text }];
  }

  private observe(): void {
    const { node } = this;
    if (node === null) return;
    this.isObserving = true;
    this.attempt(() => node.observe(), this.keepObserved, this.blameObserve);
  }

  private readonly keepObserved = (value: unknown): void => {
    this.isObserving = false;
    try {
      const seen = shown(value, this.seen);
      this.hasChanged ||= seen !== this.seen;
      if (!isFields(seen)) {
        return this.blame('observe', `it returned ${inspect(value)}, expected an object`);
      }
      this.seen = seen;
      this.emptyFields ??= emptyFieldsOf(value as object, seen);
    } catch (error) {
      this.blameObserve(error);
    }
  };

  private readonly blameObserve = (error: unknown): void => this.blame('observe', textOf(error));

  private readonly crash = (error: unknown): void => this.process.instance.fail(error);

  /** Calls a function of the user, which may or may not be `async`. */
  private attempt(
    call: () => unknown,
    onValue: (value: unknown) => void,
    onError: (error: unknown) => void,
  ): void {
    let result: unknown;
    try {
      result = call();
    } catch (error) {
      return onError(error);
    }
    if (typeof (result as PromiseLike<unknown> | null)?.then !== 'function') onValue(result);
    else (result as PromiseLike<unknown>).then(onValue, onError);
  }
}

function isEndOfTurn(event: Input | Output): boolean {
  return event.kind === 'work' && event.name === END_OF_TURN;
}

function textOf(error: unknown): string {
  if (error instanceof UncopyableError) return error.message;
  return error instanceof Error ? String(error.stack) : inspect(error);
}
