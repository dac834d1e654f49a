/**
 * One life of one program: its clocks, its chance, what it has still to do, and how it ends. A turn
 * is an input and all that follows from it at the same moment: ticks, promises, immediates.
 */
import { constants } from 'node:os';
import type { NodeId, Plain } from '../../engine/index.ts';
import type { Disk } from '../disk/disk.ts';
import { Syncs } from '../disk/sync.ts';
import { runtime } from '../runtime.ts';
import { createBuiltins } from './builtins.ts';
import type { StartOptions, Builtins, Holding, Listening, OpenSocket, Running } from './running.ts';
import { asUncaught, stackOf } from './errors.ts';
import { Harsh } from './harsh.ts';
import { isWaiting } from './idle.ts';
import { limits, type Limit } from './limits.ts';
import { EventLoop } from './loop/event-loop.ts';
import { emit } from './process.ts';
import { silentWorld, type End, type World } from './part.ts';

/** Thrown by process.exit(): whatever catches it, the program has ended. */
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
  /** The limit that it has passed, in words; null: none. */
  excess: string | null = null;
  stacks: Running['stacks'] = 'captured';
  private printed = 0;
  private lines = 0;
  isDiskFull = false;
  /** What its disk answers at this moment; null: it works. */
  diskError: 'ENOSPC' | 'EIO' | null = null;
  dns: Running['dns'] = null;
  readonly harsh: Harsh = new Harsh(this);
  /** Sockets with something to say when the turn is over. */
  talkative: Running['talkative'] = [];
  readonly sockets = new Map<string, OpenSocket>();
  readonly servers = new Map<string, Listening>();
  /** What else may keep it alive. */
  readonly holding = new Set<Holding>();
  /** Counts operations, connections and ports of this life. */
  operations = 0;
  connections = 0;
  ports = 40_000;
  /** What belongs to this program alone. */
  readonly own: Builtins;
  private shown: Readonly<Record<string, Plain>> = {};
  private woken = Infinity;
  /** What the program's file itself has done: its top-level `await`s. */
  private main: 'not started' | 'running' | 'over' = 'not started';
  private hasSaidGoodbye = false;

  constructor(startOptions: StartOptions, world: World) {
    super(startOptions.seed);
    this.startOptions = startOptions;
    this.id = startOptions.id;
    this.world = world;
    this.disk = { ...startOptions.disk };
    this.own = createBuiltins(this);
  }

  /** The turn is over: what sockets have gathered leaves. No code of the program runs for it. */
  flush(): void {
    for (const link of this.talkative.splice(0)) link.flush();
  }

  /** Tells the world when to wake this program, if that has changed. */
  plan(): void {
    if (this.end !== null) return;
    const { next } = this.timers;
    if (next === this.woken) return;
    this.woken = next;
    this.world.wake(next);
  }
  /** The world has woken it: the next plan is told again. */
  woke(): void {
    this.woken = Infinity;
  }

  /** What ends a process in Node ends this one: exit(), or an error that nobody caught. */
  fail(error: unknown, origin = 'uncaughtException'): void {
    if (this.end !== null) return;
    try {
      if (!this.catches(error, origin)) this.finish({ code: 1, error: stackOf(error) });
    } catch (second) {
      this.hangUp({ code: 7, error: stackOf(second) });
    }
  }
  private catches(thrown: unknown, origin: string): boolean {
    const error = origin === 'uncaughtException' ? thrown : asUncaught(thrown);
    emit('uncaughtExceptionMonitor', error, origin);
    const { captureUncaught } = this.own;
    captureUncaught?.(error);
    return captureUncaught !== null || emit('uncaughtException', error, origin);
  }
  /** A rejected promise has no handler, and ticks and microtasks have run out. */
  rejected(reason: unknown, promise: unknown): void {
    this.nextTick(() => {
      if (!emit('unhandledRejection', reason, promise)) this.fail(reason, 'unhandledRejection');
    }, []);
  }
  exit(code: number): never {
    runtime.onExit?.();
    this.finish({ code });
    throw EXIT;
  }
  /** Past a limit the program ends at once and unheard, and its run with it. */
  checkLimit(limit: Limit, amount: number): void {
    if (amount <= limits[limit].most) return;
    this.excess ??= limits[limit].words;
    this.dispose();
    throw EXIT;
  }
  print(stream: 'stdout' | 'stderr', text: string, end = '\n'): void {
    this.checkLimit('printed', (this.printed += text.length));
    this.checkLimit('lines', ++this.lines);
    if (stream === 'stdout' && this.startOptions.isPiped === true) this.world.pipe?.(text + end);
    else this.world.print(stream, text);
  }
  /** The program ends by itself, and hears of it. */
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
  /** An `exit` listener has thrown. An exit code that the program has chosen stays. */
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
  /** The process is gone; the machine lives on, and closes its connections. */
  hangUp(end: End): void {
    if (this.end !== null) return;
    for (const socket of this.sockets.values()) socket.link.hangUp();
    this.end = end;
    const { world } = this;
    this.dispose();
    world.ended(end);
    // Promises that were under way still settle: nobody hears of them.
    this.world = silentWorld;
  }

  /** Runs the program's file from its top. */
  start(): void {
    this.started = this.wall;
    this.startedSteady = this.steady;
    const running = this.startOptions.program();
    this.main = 'running';
    const over = () => {
      this.main = 'over';
    };
    if (running instanceof Promise) running.then(over, (error: unknown) => this.fail(error));
    else over();
  }
  protected get isWaiting(): boolean {
    return isWaiting(this);
  }
  /** Whether it waits for nothing any more. */
  get isDone(): boolean {
    if (this.end !== null || this.main === 'not started' || this.isBusy) return false;
    const isDone = !this.isWaiting && !this.hasImmediates;
    if (!isDone) this.hasSaidGoodbye = false;
    return isDone;
  }
  /** Ends it as Node does: who listens for `beforeExit` may find something else to do. */
  leave(): void {
    const { exitCode } = this.own.process;
    if (!this.hasSaidGoodbye) {
      this.hasSaidGoodbye = true;
      if (this.own.events.emit('beforeExit', Number(exitCode ?? 0))) return;
    }
    const isOver = this.main === 'over';
    if (!isOver) this.world.print('stderr', 'Warning: Detected unsettled top-level await');
    this.finish({ code: Number(exitCode ?? (isOver ? 0 : 13)), isDone: true });
  }
  /** A signal ends a process that does not listen for it. */
  signal(name: string): void {
    const number = constants.signals[name as 'SIGTERM'];
    if (name !== 'SIGKILL' && (this.own.events.emit(name, name, number) || HARMLESS.test(name)))
      return;
    this.hangUp({ code: 128 + number });
  }

  /** What is shown stays until something else is shown under the same name. */
  observe(view: Readonly<Record<string, Plain>>): void {
    this.shown = Object.freeze({ ...this.shown, ...view });
    this.world.observe(this.shown);
  }

  /** Frees what would keep it alive: native parsers of http do. */
  dispose(): void {
    this.end ??= { code: 0 };
    this.dropQueues();
    this.talkative = [];
    for (const socket of this.sockets.values()) {
      const { parser } = socket as { parser?: { close?(): void } | null };
      parser?.close?.();
      (socket as { parser?: unknown }).parser = null;
    }
    this.sockets.clear();
    this.servers.clear();
    this.holding.clear();
    for (const release of this.own.releases.splice(0)) release();
  }
}
