/**
 * One life of one program: its clocks, its chance, what it has still to do, and how it ends. A turn
 * is an input and all that follows from it at the same moment: ticks, promises, immediates.
 */
import type { NodeId, Plain } from '../../engine/index.ts';
import type { Disk } from '../disk/disk.ts';
import { Syncs } from '../disk/sync.ts';
import { turn } from '../turn.ts';
import { createBuiltins } from './builtins.ts';
import type { Birth, Builtins, Holding, Listening, OpenSocket, Running } from './running.ts';
import { stackOf } from './errors.ts';
import { Harsh } from './harsh.ts';
import { isWaiting } from './idle.ts';
import { limits, type Limit } from './limits.ts';
import { Machine } from './machine.ts';
import { emit } from './process.ts';
import { Timers, type Call, type Immediate } from './timer-queue.ts';
import { nobody, type End, type World } from './part.ts';

/** Thrown by process.exit(): whatever catches it, the program has ended. */
const EXIT = Symbol('the process has ended');

/** So many immediates take so long: a loop that waits by them lets time pass. */
const [ROUNDS, ROUNDS_MS] = [10_000, 100];

export class Instance extends Machine implements Running {
  readonly birth: Birth;
  readonly id: NodeId;
  world: World;
  end: End | null = null;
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
  readonly timers = new Timers(this);
  immediates: Immediate[] = [];
  /** Calls of process.nextTick: functions and their arguments in turn. */
  private ticks: unknown[] = [];
  private tick = 0;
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
  private act: (() => void) | null = null;
  private rounds = 0;
  private woken = Infinity;
  /** What the program's file itself has done: its top-level `await`s. */
  private main: 'not started' | 'running' | 'over' = 'not started';
  private hasSaidGoodbye = false;

  constructor(birth: Birth, world: World) {
    super(birth.seed);
    this.birth = birth;
    this.id = birth.id;
    this.world = world;
    this.disk = { ...birth.disk };
    this.own = createBuiltins(this);
  }

  /** Keeps the async context of a call, once a program uses one; see `async-context.ts`. */
  bound(call: Call): Call {
    return call;
  }

  nextTick(call: Call, args: readonly unknown[]): void {
    this.ticks.push(this.bound(call), args);
  }
  /** Whether something is left to do at this moment. */
  get isBusy(): boolean {
    if (this.end !== null) return false;
    return this.tick < this.ticks.length || this.immediates.length > 0;
  }

  /** An input arrives; whoever calls this lets the realm run `step` until nothing is left. */
  begin(wall: number, steady: number, act: () => void): void {
    this.wall = Math.max(wall, 0);
    this.steady = Math.max(steady, this.steady);
    this.looks = 0;
    this.rounds = 0;
    this.act = act;
  }

  /** One step of a turn. It runs as a script of the realm, so that promises settle when it ends. */
  step(): void {
    const { act } = this;
    try {
      if (act !== null) {
        this.act = null;
        act();
      } else if (this.tick === this.ticks.length) this.stepOn();
    } catch (error) {
      this.fail(error);
    }
    while (this.tick < this.ticks.length) {
      const call = this.ticks[this.tick++] as Call;
      const args = this.ticks[this.tick++] as readonly unknown[];
      try {
        if (args.length === 0) call();
        else call(...args);
      } catch (error) {
        this.fail(error);
      }
    }
    this.ticks.length = 0;
    this.tick = 0;
  }

  /** The turn is over: what sockets have gathered leaves. No code of the program runs for it. */
  flush(): void {
    for (const link of this.talkative.splice(0)) link.flush();
  }

  /** No tick is left: an immediate. */
  private stepOn(): void {
    const immediate = this.immediates.shift();
    if (immediate === undefined) return;
    if (++this.rounds > ROUNDS) {
      const waiting = [immediate, ...this.immediates.splice(0)];
      this.timers.set(() => (this.immediates = [...waiting, ...this.immediates]), ROUNDS_MS);
      return;
    }
    immediate.call?.(...immediate.args);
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
  fail(error: unknown): void {
    if (this.end !== null) return;
    try {
      emit('uncaughtExceptionMonitor', error, 'uncaughtException');
      if (emit('uncaughtException', error, 'uncaughtException')) return;
      this.finish({ code: 1, error: stackOf(error) });
    } catch (second) {
      this.finish({ code: 7, error: stackOf(second) });
    }
  }
  /** A promise that nobody caught: Node says so when the turn is over. */
  rejected(reason: unknown, promise: unknown): void {
    if (this.end !== null) return;
    const before = turn.current;
    turn.current = this;
    try {
      if (!emit('unhandledRejection', reason, promise)) this.fail(reason);
    } catch (error) {
      this.fail(error);
    } finally {
      turn.current = before;
    }
  }
  exit(code: number): never {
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
    if (stream === 'stdout' && this.birth.isPiped === true) this.world.pipe?.(text + end);
    else this.world.print(stream, text);
  }
  /** The program ends by itself, and hears of it. */
  finish(end: End): void {
    if (this.end !== null) return;
    const { process } = this.own;
    process.exitCode = end.code;
    if (process['_exiting'] === true) return;
    process['_exiting'] = true;
    try {
      emit('exit', end.code);
    } catch {
      // It ends already; what its last words say changes nothing.
    }
    const { refused } = this.own;
    const isRefused = refused !== null && end.error?.includes(refused) === true;
    this.hangUp({ ...end, code: Number(process.exitCode), ...(isRefused && { refused }) });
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
    this.world = nobody;
  }

  /** Runs the program's file from its top. */
  start(): void {
    this.started = this.wall;
    this.startedSteady = this.steady;
    const running = this.birth.program();
    this.main = 'running';
    const over = () => {
      this.main = 'over';
    };
    if (running instanceof Promise) running.then(over, (error: unknown) => this.fail(error));
    else over();
  }
  /** Whether it waits for nothing any more. */
  get isDone(): boolean {
    if (this.end !== null || this.main === 'not started' || this.isBusy) return false;
    const isDone = !isWaiting(this);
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
    if (!this.own.events.emit(name, name)) this.hangUp({ code: name === 'SIGINT' ? 130 : 143 });
  }

  /** What is shown stays until something else is shown under the same name. */
  observe(view: Readonly<Record<string, Plain>>): void {
    this.shown = Object.freeze({ ...this.shown, ...view });
    this.world.observe(this.shown);
  }

  /** Frees what would keep it alive: native parsers of http do. */
  dispose(): void {
    this.end ??= { code: 0 };
    this.timers.drop();
    this.immediates = [];
    this.ticks = [];
    this.tick = 0;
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
