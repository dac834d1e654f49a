/** One running node: turns the inputs of the engine into steps of its kernel. */
import { mix, mixNumber, mixString, type StopCode } from '../../engine/index.ts';
import type { End, Input, Moment } from '../machine/index.ts';
import type { Outputs, ProcessOptions } from '../machine/index.ts';
import { MILLISECOND, SECOND, SIG, SIGNALS } from './abi.ts';
import { endProcess } from './calls/processes.ts';
import { interruptAfterPause, raiseInProcess, sentBy } from './calls/signals.ts';
import { Pauses } from './interruptions/state.ts';
import { drawUptime } from './choices.ts';
import { shareCore } from './core.ts';
import { crashBehind, deadlockOf, endOf, isDeadlocked, missingPartIn, stackOf } from './ending.ts';
import { LimitReached, NotModelled } from './errors.ts';
import { endSync } from './files/disk-file.ts';
import { collectStores } from './files/mappings.ts';
import { Output } from './files/output.ts';
import { PipeReader } from './files/pipe.ts';
import { firstDisk, type Located } from './first.ts';
import { draw, type Kernel, type Process } from './kernel.ts';
import { launchProcess } from './launch-process.ts';
import { HealthCheck } from './net/health.ts';
import { Network, networkOf } from './net/network.ts';
import { Refusals } from './refusals.ts';
import { runThreads } from './scheduler.ts';
import type { Stepper } from './stepper.ts';

/** What all nodes of one program have in common. */
export interface Program extends Located {
  readonly empty: Stepper;
  /** For a runtime that reports how it ends. `printed`: the last lines of its standard error. */
  readonly explainExit?: (code: number, printed: readonly string[]) => End | Missing | null;
}

/** What a program needs, and is not installed. */
export interface Missing {
  readonly missing: string;
}

/** Why a run cannot go on, and has no verdict. */
export interface Stop {
  readonly reason: StopCode;
  readonly message: string;
}

/** A busy node returns to the engine after this long. A start may take longer. */
const [SLICE, FIRST_SLICE] = [2 * MILLISECOND, 100 * MILLISECOND];
/** How long the machine has been up when the run begins. */
const UPTIME = 100 * SECOND;
/** Each node has its own range of process ids, as if all ran on one machine. */
const [IDS_PER_NODE, IDS_PER_START] = [4096, 61];

/** The step has ended before its work did. */
const isHeld = ({ threads, pauses, now, busySteps }: Kernel, { kind }: Input): boolean =>
  pauses.lastEnd > now ||
  (kind !== 'start' && busySteps > 0) ||
  threads.some(({ waitsFor }) => waitsFor === 'disk');

export class Machine {
  readonly kernel: Kernel;
  readonly program: Program;
  stop: Stop | null = null;
  private readonly stdin = new PipeReader();
  private readonly stderr = new Output('stderr');
  private command: { readonly process: Process; readonly output: Output } | null = null;
  private wakeAt = Infinity;
  private lastStepMs = NaN;
  private isOver = false;
  /** Rules must not wait for ever for a node that always syncs, and never reports. */
  private heldStepsLeft = 200;

  constructor(program: Program, options: ProcessOptions, world: Outputs) {
    const { id, hosts, incarnation = 0 } = options;
    const [, , high = 0, low = 1] = hosts.address(id)?.split('.').map(Number) ?? [];
    const firstId =
      (256 * high + low) * IDS_PER_NODE + ((incarnation * IDS_PER_START) % IDS_PER_NODE);
    this.program = program;
    this.kernel = {
      options,
      now: 0,
      bootTime: UPTIME,
      clockShift: 0,
      wallOffset: 0,
      trueOffset: 0,
      deadline: Infinity,
      hasChanged: false,
      threads: [],
      processes: [],
      timers: [],
      running: null,
      lastId: (options.pid ?? firstId) - 1,
      schedule: { state: 0 },
      entropy: { state: 0 },
      deviceDraws: 0,
      refusals: new Refusals(),
      callsHash: 0,
      calls: 0,
      callLog: null,
      busySteps: 0,
      pauses: new Pauses(),
      fatalStack: [],
      caughtCrash: null,
      disk: firstDisk(program, options.disk),
      diskError: null,
      failpoints: undefined,
      syncs: [],
      isFilling: false,
      isUnsorted: new Map(),
      openInodes: new Map(),
      segments: [],
      bytesWritten: 0,
      locks: [],
      semaphoreSets: [],
      world,
      hostFiles: new Set(),
      network: null as never,
    };
    this.kernel.timers.push((this.kernel.network = new Network(this.kernel)));
  }

  /** Runs the node until it waits. `outputs` receives what it does. */
  step(input: Input, moment: Moment, outputs: Outputs): void {
    const { kernel } = this;
    kernel.world = outputs;
    kernel.caughtCrash = null;
    if (!this.isOver) {
      this.prepare(input, moment);
      try {
        shareCore(this.program.empty, kernel.processes);
        this.deliver(input);
        this.run(input, outputs);
        if (!this.isOver) collectStores(kernel);
      } catch (error) {
        if (error instanceof NotModelled) {
          const refused = [error.message, ...kernel.refusals.listed].join(', ');
          this.end({ code: 1, refused });
        } else if (error instanceof LimitReached) {
          const who = `at ${Math.round(moment.steady)} ms ${kernel.options.id}`;
          const message = `${who} ${error.message}`;
          this.halt({ reason: 'limit', message });
        } else throw error;
      }
    }
    if (this.isOver || !isHeld(kernel, input)) this.heldStepsLeft = 0;
    else if (input.kind === 'wake' || input.kind === 'synced') this.heldStepsLeft--;
    outputs.isStartHeld = this.heldStepsLeft > 0;
    if (kernel.refusals.listed.length > 0) outputs.refusedCalls = kernel.refusals.listed;
    outputs.diskDigest = kernel.disk.digest;
    networkOf(kernel).endStep();
  }

  /** After a start that runs share, each goes on with its own seed and harsh behaviours. */
  continuedWith(options: ProcessOptions): this {
    this.kernel.options = options;
    return this;
  }

  halt(stop: Stop): void {
    this.stop ??= stop;
    this.dispose();
  }

  /** Ends its real processes. */
  dispose(): void {
    this.isOver = true;
    for (const process of this.kernel.processes) {
      if (process.status === null && process.lender === null) process.memory.end();
      process.status ??= SIG.KILL;
    }
  }

  private prepare({ kind }: Input, moment: Moment): void {
    const { steady, wall, drift = 0, diskError, dns, failpoints } = moment;
    const { kernel } = this;
    const { options } = kernel;
    // The draws of a step depend on its time, and not on the steps before it. So when the shrinker
    // removes an event, later steps keep their order of threads.
    const { seed: own, start } = options;
    // All nodes have the same seed for their start.
    const seed =
      kind === 'start' || own === start?.seed ? mixString(mixNumber(1, own), options.id) : own;
    kernel.schedule.state = mix(mixNumber(seed, steady), 1);
    // Steps may have the same time, and must not get the same random bytes.
    kernel.entropy.state = mix(
      mixNumber(seed, steady),
      steady === this.lastStepMs ? kernel.entropy.state : 2,
    );
    this.lastStepMs = steady;
    // The engine counts in microseconds. Two nodes should rarely read the same nanosecond.
    const time = kernel.bootTime + Math.round(steady * MILLISECOND) + draw(kernel.schedule, 1000);
    kernel.now = Math.max(kernel.now, time);
    kernel.wallOffset = Math.round((wall - steady) * MILLISECOND) - kernel.bootTime;
    kernel.trueOffset = -Math.round(drift * MILLISECOND) - kernel.bootTime;
    kernel.isFilling ||= diskError === null;
    kernel.diskError = diskError;
    kernel.failpoints = failpoints;
    networkOf(kernel).dns = dns;
    if (kind === 'start') networkOf(kernel).startedMs = steady;
  }

  private deliver(input: Input): void {
    const { kernel } = this;
    const main = kernel.processes[0] as Process;
    if (input.kind === 'start') {
      networkOf(kernel).connections = input.connections ?? 0;
      this.start();
    } else if (input.kind === 'part') networkOf(kernel).receive(input.from, input.part);
    else if (input.kind === 'datagram')
      networkOf(kernel).receiveDatagram(input.from, input.datagram);
    else if (input.kind === 'health') new HealthCheck(networkOf(kernel), input.url).poll();
    else if (input.kind === 'ask') this.startCommand(input.name, input.given.map(String));
    else if (input.kind === 'stdin') this.stdin.push(kernel, Buffer.from(input.text));
    else if (input.kind === 'signal' && input.name === 'SIGCONT') interruptAfterPause(kernel);
    else if (input.kind === 'signal')
      raiseInProcess(kernel, main, sentBy(1, SIGNALS.indexOf(input.name)));
    else if (input.kind === 'hang up') this.end({ code: 128 + SIG.KILL });
    else if (input.kind === 'wake') {
      // The engine rounds the times of timers.
      if (this.wakeAt - kernel.now < MILLISECOND / 100)
        kernel.now = Math.max(kernel.now, this.wakeAt);
      this.wakeAt = NaN;
    } else endSync(kernel);
  }

  private start(): void {
    const { kernel, program } = this;
    const { args, isPiped } = kernel.options;
    drawUptime(kernel);
    this.stdin.writer.isClosed = isPiped !== true;
    launchProcess(kernel, program, args, [this.stdin, new Output('stdout'), this.stderr]);
  }

  /** As with `docker exec`, it has the folder and the variables of the node's program. */
  private startCommand(path: string, args: readonly string[]): void {
    const stdin = new PipeReader();
    stdin.writer.isClosed = true;
    const output = new Output('stdout');
    const streams = [stdin, output, output];
    const process = launchProcess(this.kernel, { ...this.program, path }, args, streams);
    this.command = { process, output };
  }

  private reportCommand(outputs: Outputs): void {
    if (this.command === null || this.command.process.status === null) return;
    const { code } = endOf(this.command.process.status, [], []);
    outputs.commandEnd = { code, lines: [...this.command.output.recent] };
    this.command = null;
  }

  private run(input: Input, outputs: Outputs): void {
    const { kernel } = this;
    if (this.isOver) return;
    const due = runThreads(kernel, input.kind === 'start' ? FIRST_SLICE : SLICE);
    const { status } = kernel.processes[0] as Process;
    if (status !== null) return this.exit(status);
    this.reportCommand(outputs);
    if (due === Infinity && isDeadlocked(kernel)) return this.end(this.describeDeadlock());
    if (due !== this.wakeAt) outputs.wake((due - kernel.bootTime) / MILLISECOND);
    this.wakeAt = due;
  }

  private exit(status: number): void {
    const { options, fatalStack, refusals, calls } = this.kernel;
    const end = endOf(status, this.stderr.recent, fatalStack);
    this.kernel.world.crash = crashBehind(end, this.kernel);
    if (end.error !== undefined) refusals.noteFailure(calls, end.error);
    const known = status % 128 === 0 && this.program.explainExit?.(status >> 8, this.stderr.recent);
    if (known && 'code' in known) return this.end(known);
    if (known) {
      const message = `${options.id} cannot start: ${known.missing}`;
      return this.halt({ reason: 'not-started', message });
    }
    const missing = missingPartIn(status, this.stderr.recent);
    if (missing === undefined) return this.end(end);
    const remedy =
      'A node inherits no variable, such as HOME or PYTHONPATH: install what is missing ' +
      'for the interpreter that it names, or set the variable in a script';
    this.halt({
      reason: 'not-started',
      message: `${options.id} cannot start: ${missing}. ${remedy}`,
    });
  }

  /** Go prints its stacks on SIGQUIT, and Python on SIGABRT. */
  private describeDeadlock(): End {
    const { kernel, stderr } = this;
    const [count, stacks] = [kernel.threads.length, kernel.threads.map((one) => stackOf(one))];
    const process = kernel.processes.findLast(({ status }) => status === null) as Process;
    const signal = [SIG.QUIT, SIG.ABRT].find((one) => (process.actions[one]?.handler ?? 0) > 1);
    stderr.recent.length = 0;
    if (signal !== undefined) {
      raiseInProcess(kernel, process, sentBy(1, signal));
      runThreads(kernel, FIRST_SLICE);
    }
    return deadlockOf(count, stacks, stderr.recent);
  }

  /** As in a container, all processes end with the first. */
  private end(end: End): void {
    const { kernel } = this;
    for (const process of kernel.processes) process.parent = null;
    for (const process of kernel.processes)
      if (process.status === null) endProcess(kernel, process, SIG.KILL);
    this.isOver = true;
    kernel.world.ended(end);
  }
}
