/**
 * One simulated process, from its start to its exit: its clocks, randomness and pending work. A
 * tick is one input plus everything that it triggers at the same virtual time: nextTick callbacks,
 * promises and immediates.
 */
import { constants } from 'node:os';
import type { NodeId, Plain } from '../../../engine/index.ts';
import type { Disk } from '../../machine/disk/disk.ts';
import { Syncs } from '../../machine/disk/sync.ts';
import { runtime } from '../runtime.ts';
import { createBuiltins } from './builtins.ts';
import type { StartOptions, Builtins, Holding, Listening, OpenSocket, Running } from './running.ts';
import { asUncaught, describeUncaught, stackOf } from './errors.ts';
import { Harsh } from '../../machine/harsh.ts';
import { isWaiting } from './idle.ts';
import { limits, type Limit } from './limits.ts';
import { EventLoop } from './loop/event-loop.ts';
import { emit } from './process.ts';
import { silentWorld, UNSETTLED_WARNING, type End, type World } from '../../machine/part.ts';

/** Thrown by process.exit(). The process has ended even if the program catches it. */
const EXIT = Symbol('the process has ended');

/** Signals that do not end a process. */
const HARMLESS = /^SIG(?:CHLD|CONT|PIPE|URG|USR1|WINCH)$/;

export class Instance extends EventLoop implements Running {
  readonly startOptions: StartOptions;
  readonly id: NodeId;
  world: World;
  /** Its machine's disk, with the page cache. */
  readonly disk: Disk;
  readonly syncs: Syncs = new Syncs(this);
  /** A description of the resource limit that the process has exceeded, or null. */
  excess: Limit | null = null;
  stacks: Running['stacks'] = 'captured';
  private printed = 0;
  private lines = 0;
  isDiskFull = false;
  /** The error that disk operations currently fail with, or null if the disk works. */
  diskError: 'ENOSPC' | 'EIO' | null = null;
  isStorageSlow = false;
  slowSyncs: Running['slowSyncs'];
  /** How many more uncaught errors of this tick it survives; see `Moment.survives`. */
  survives = 0;
  onFileCall: Running['onFileCall'];
  dns: Running['dns'] = null;
  readonly harsh: Harsh = new Harsh(this);
  /** The connections that have output to send at the end of this tick. */
  pendingOutput: Running['pendingOutput'] = [];
  readonly sockets = new Map<string, OpenSocket>();
  readonly servers = new Map<string, Listening>();
  /** Other handles that may keep the process alive. */
  readonly holding = new Set<Holding>();
  /** Counters for the operations, connections and ephemeral ports of this process. */
  operations = 0;
  connections = 0;
  ports = 40_000;
  /** The state that this process shares with no other. */
  readonly own: Builtins;
  private observed: Readonly<Record<string, Plain>> = {};
  private woken = Infinity;
  /** The state of the main file's evaluation, including its top-level `await`s. */
  private main: 'not started' | 'running' | 'over' = 'not started';
  private hasEmittedBeforeExit = false;
  /** The uncaught error whose handlers are running. */
  private offered: { readonly error: unknown } | null = null;

  constructor(startOptions: StartOptions, world: World) {
    super(startOptions.seed);
    this.startOptions = startOptions;
    this.id = startOptions.id;
    this.world = world;
    this.disk = { ...startOptions.disk };
    this.own = createBuiltins(this);
  }

  /** Sends the sockets' buffered output at the end of a tick. This runs no program code. */
  flush(): void {
    const { pendingOutput } = this;
    this.pendingOutput = [];
    for (const link of pendingOutput) link.flush();
  }

  /** Schedules the next wake-up with the simulator, if its time has changed. */
  plan(): void {
    if (this.end !== null) return;
    const { next } = this.timers;
    if (next === this.woken) return;
    this.woken = next;
    this.world.wake(next);
  }
  /** Called on a wake-up, so that the next `plan` schedules a new one. */
  woke(): void {
    this.woken = Infinity;
  }

  protected mayRunImmediates(): boolean {
    return this.startOptions.mayRunImmediates?.() ?? true;
  }

  /** Handles an uncaught error as Node does: calls the handlers, or ends the process. */
  fail(error: unknown, origin = 'uncaughtException', promise?: unknown): void {
    if (this.end !== null) return;
    runtime.onUncaught?.(promise);
    try {
      if (this.offer(error, () => this.catches(error, origin))) return;
      this.failUnhandled(error, origin === 'unhandledRejection' ? 'rejection' : 'throw');
    } catch (second) {
      this.hangUp({ code: 7, error: stackOf(second) });
    }
  }
  survivesEvent(error: unknown): boolean {
    if (this.survives <= 0 || this.end !== null) return false;
    const { captureUncaught, events } = this.own;
    const hasHandler = captureUncaught !== null || events.listenerCount('uncaughtException') > 0;
    if (hasHandler || !this.canSurvive(stackOf(error))) return false;
    this.failUnhandled(error, 'throw');
    return true;
  }
  /** It never survives an unsupported call. */
  private canSurvive(stack: string): boolean {
    const { refused } = this.own;
    return this.main !== 'not started' && (refused === null || !stack.includes(refused));
  }
  /** Ends the process, unless it may survive. */
  private failUnhandled(error: unknown, origin: 'rejection' | 'throw'): void {
    const uncaught = describeUncaught(error, origin);
    const isSurvived = this.canSurvive(uncaught.stack) && this.survives-- > 0;
    runtime.onUnhandled?.(error);
    this.world.noteUncaught?.({ ...uncaught, isSurvived });
    if (isSurvived) return this.checkLimit('lines', ++this.lines);
    this.startOptions.onFatal?.(error);
    this.finish({ code: 1, error: uncaught.stack });
  }
  /** `handle` calls the program's handlers. They swallow the error if they take it, or exit. */
  private offer(error: unknown, handle: () => boolean): boolean {
    this.offered = { error };
    try {
      const isTaken = handle();
      if (isTaken) this.noteSwallowed(error);
      return isTaken;
    } finally {
      this.offered = null;
    }
  }
  private noteSwallowed(error: unknown): void {
    try {
      this.world.swallow?.(stackOf(error));
    } catch {
      // A getter of the error has thrown. Node would not have called it.
    }
  }
  private catches(thrown: unknown, origin: string): boolean {
    const error = origin === 'uncaughtException' ? thrown : asUncaught(thrown);
    emit('uncaughtExceptionMonitor', error, origin);
    const { captureUncaught } = this.own;
    captureUncaught?.(error);
    return captureUncaught !== null || emit('uncaughtException', error, origin);
  }
  /** Called if a rejected promise has no handler after all nextTick callbacks and microtasks. */
  rejected(reason: unknown, promise: unknown): void {
    this.nextTick(() => {
      if (this.offer(reason, () => emit('unhandledRejection', reason, promise))) return;
      this.fail(reason, 'unhandledRejection', promise);
    }, []);
  }
  exit(code: number): never {
    runtime.onExit?.();
    if (this.offered !== null) this.noteSwallowed(this.offered.error);
    this.finish({ code });
    throw EXIT;
  }
  /**
   * If a limit is exceeded, ends the process and its run at once, without calling `exit` listeners.
   */
  checkLimit(limit: Limit, amount: number): void {
    if (amount <= limits[limit].most) return;
    this.excess ??= limit;
    this.dispose();
    throw EXIT;
  }
  print(stream: 'stdout' | 'stderr', text: string, end = '\n'): void {
    this.checkLimit('printed', (this.printed += text.length));
    this.checkLimit('lines', ++this.lines);
    if (stream === 'stdout' && this.startOptions.isPiped === true) this.world.pipe?.(text + end);
    else this.world.print(stream, text, end);
  }
  /** Ends the process from within, and calls its `exit` listeners. */
  finish(end: End): void {
    if (this.end !== null) return;
    const { process } = this.own;
    if (end.code !== 0) process.exitCode = end.code;
    if (process['_exiting'] === true) return;
    process['_exiting'] = true;
    try {
      emit('exit', end.code);
    } catch (error) {
      if (error !== EXIT && end.error === undefined) end = this.failInExit(end, error);
    }
    const { refused } = this.own;
    const isRefused = refused !== null && end.error?.includes(refused) === true;
    this.hangUp({ ...end, code: Number(process.exitCode ?? 0), ...(isRefused && { refused }) });
  }
  /**
   * Handles an error thrown by an `exit` listener. An exit code that the program has set is kept.
   */
  private failInExit(end: End, error: unknown): End {
    const { process } = this.own;
    try {
      if (this.catches(error, 'uncaughtException')) return end;
    } catch {
      // The handler has called process.exit(), or failed too.
    }
    if (Number((process.exitCode ??= 1)) !== 0) return { code: 1, error: stackOf(error) };
    this.world.print('stderr', stackOf(error));
    return end;
  }
  /** Ends the process. The machine stays up, so its kernel closes the process's connections. */
  hangUp(end: End): void {
    if (this.end !== null) return;
    for (const socket of this.sockets.values()) socket.link.hangUp();
    this.end = end;
    const { world } = this;
    this.dispose();
    world.ended(end);
    // Pending promises still settle, but must have no effect on the simulation.
    this.world = silentWorld;
  }

  /** Evaluates the program's main file. */
  start(): void {
    this.started = this.wall;
    this.startedSteady = this.steady;
    runtime.tracer?.onStart();
    const running = this.startOptions.program();
    this.main = 'running';
    const over = () => {
      this.main = 'over';
    };
    // A main file that has thrown has not set its program up, so there is nothing to go on with.
    const failed = (error: unknown): void => {
      this.survives = 0;
      this.fail(error);
    };
    if (running instanceof Promise) running.then(over, failed);
    else over();
  }
  protected get isWaiting(): boolean {
    return isWaiting(this);
  }
  /** Whether the event loop has nothing left to do. */
  get isDone(): boolean {
    if (this.end !== null || this.main === 'not started' || this.isBusy) return false;
    const isDone = !this.isWaiting && !this.hasImmediates;
    if (!isDone) this.hasEmittedBeforeExit = false;
    return isDone;
  }
  /** Exits as Node does when its event loop is empty. A `beforeExit` listener may add more work. */
  leave(): void {
    const { exitCode } = this.own.process;
    if (!this.hasEmittedBeforeExit) {
      this.hasEmittedBeforeExit = true;
      if (this.own.events.emit('beforeExit', Number(exitCode ?? 0))) return;
    }
    const isOver = this.main === 'over';
    if (!isOver) this.world.print('stderr', UNSETTLED_WARNING);
    this.finish({ code: Number(exitCode ?? (isOver ? 0 : 13)), isDone: true });
  }
  /** Delivers a signal. Most signals end a process that has no listener for them. */
  signal(name: string): void {
    const number = constants.signals[name as 'SIGTERM'];
    if (name !== 'SIGKILL' && (this.own.events.emit(name, name, number) || HARMLESS.test(name)))
      return;
    this.hangUp({ code: 128 + number });
  }

  /** An observed value stays until another value is observed under the same name. */
  observe(view: Readonly<Record<string, Plain>>): void {
    this.observed = Object.freeze({ ...this.observed, ...view });
    this.world.observe(this.observed);
  }

  /** Releases what would prevent garbage collection, such as the native HTTP parsers. */
  dispose(): void {
    this.end ??= { code: 0 };
    this.dropQueues();
    this.pendingOutput = [];
    for (const socket of this.sockets.values()) {
      const { parser } = socket as { parser?: { socket: unknown; close?(): void } | null };
      const owner = parser?.socket;
      // A request handler may end the process while the parser's native code is still on the stack.
      // Node may also have put the parser back into its pool by the end of the tick.
      if (parser) runtime.afterTick.push(() => parser.socket === owner && parser.close?.());
      (socket as { parser?: unknown }).parser = null;
    }
    this.sockets.clear();
    this.servers.clear();
    this.holding.clear();
    for (const release of this.own.releases.splice(0)) release();
  }
}
