/** What a runtime implements: a program, and its processes. It may leave out what is optional. */
import type { AnyProtocol, Forkable, NodeId, OpenStream } from '../../engine/index.ts';
import type { ByteOrder } from './byte-order.ts';
import type { Disk } from './disk/disk.ts';
import type { HostPlan } from './harsh.ts';
import type { Hosts } from './net/names.ts';
import type { Input, Moment, NameOf, Outputs, Tick } from './tick.ts';

/** A user's program cannot be compiled or started. The message has the place and the cause. */
export class BundleError extends Error {
  override readonly name = 'BundleError';
}

/** The machine and the settings of one process. */
export interface ProcessOptions {
  readonly id: NodeId;
  /** A simulated service, not the user's code. */
  readonly isStandIn?: true;
  /** The simulator reads its standard output as data, and not as a log. */
  readonly isPiped?: boolean;
  readonly seed: number;
  /** Its process id; default 1. */
  readonly pid?: number;
  /** How often its node has been restarted. */
  readonly incarnation?: number;
  /** The harsh behaviours of its machine, if any. */
  readonly harsh?: HostPlan;
  /** The program is ready when it listens on this port (0 means any). If absent, nothing waits. */
  readonly readyPort?: number;
  readonly hosts: Hosts;
  readonly env: Readonly<Record<string, string>>;
  readonly args: readonly string[];
  /** What its disk holds when it starts. */
  readonly disk: Disk;
  /** The same for all processes of a run, and of the runs that share its start. */
  readonly machineSeed?: number;
  /** The seed of the whole run; absent in the trial start. */
  readonly runSeed?: string;
  /**
   * Runs with this seed start the process alike: for its first step or, if `isLong`, until
   * `endStartup`. Absent for a restart.
   */
  readonly start?: { readonly seed: number; readonly isLong: boolean };
}

/** An executable whose threads can be interrupted only at system calls. */
export interface Untrapped {
  readonly file: string;
  readonly why: 'stripped' | 'self-modifying';
}

/** A program that can be started on any node. */
export interface Executable extends Pick<ProcessOptions, 'isStandIn'> {
  /** The host folders that contain its code, starting with the program's own. */
  readonly folders: readonly string[];
  /** The process does nothing before its first input. All of a cluster get the same `cache`. */
  start(options: ProcessOptions, cache: { readonly nameOf: NameOf }): Process;
  /** The variables and arguments from its command, which replace those of its spec. */
  readonly given?: Pick<ProcessOptions, 'env' | 'args'>;
  /** The processes that its command runs before it, as in `migrate && start`. */
  readonly before?: readonly EarlierStep[];
  /** Whether it is likely to record operations. This tunes the search, and turns no check on. */
  readonly isClient: boolean;
  /** Likewise, whether it is likely to observe the state of a Raft server. */
  readonly mayBeRaft: boolean;
  /** Its code imports `dgram`. */
  readonly importsUdp?: boolean;
  /** What it contains that cannot run in a simulation, each with its place and remedy. */
  readonly obstacles: readonly string[];
  /** Its processes check that they are deterministic, so no run before the first need do it. */
  readonly checksItself?: true;
  /** It makes its own system calls, and so meets the behaviours of the kernel. */
  readonly callsKernel?: true;
  /** It ends its own endless steps, which may take this many times as long as usual. */
  readonly ownStepLimit?: number;
  /** Runs can continue from a snapshot of its start; see `ProcessOptions.start`. */
  readonly sharesStarts?: true;
  /** It lays its container's mounts over the host's files itself. */
  readonly mountsItself?: true;
  /** Only its bytes are seen: it speaks no imitated protocol, and reports no requests. */
  readonly isOpaque?: true;
  /** Without it, no result about a cluster with this program is cached on disk. */
  readonly inputs?: {
    /** Identifies the program and its command. */
    readonly name: string;
    /** The time before which none of its files was read. */
    readonly readAt: number;
    /** Every host path that its processes have read or looked for so far. */
    files(): readonly string[];
  };
}

/** Written inside `Executable`, this type would expand without end in the check of the API. */
type EarlierStep = Executable & { readonly onFailure: number | undefined };

/** State outside a process that each of its forks needs a copy of. */
export interface Copyable {
  fork(): Copyable;
}

/** One process, which is a function of its options and inputs. `version` counts the inputs. */
export interface Process extends Forkable {
  /** Gives the process an input, and returns its outputs. */
  take(input: Input, moment: Moment): Outputs;
  /** All programs are ready. It is called before each later input. */
  endStartup?(): void;
  /** An independent copy. The engine forks often, so this must cost nothing until it is used. */
  fork(): Process;
  /** The same object for all forks of this process, and for no other process. */
  readonly id: object;
  /** Whether it runs the user's code, not a simulated service. */
  readonly isUserCode: boolean;
  /** The harsh behaviours of its machine in this run. */
  readonly harsh: HostPlan;
  readonly lastInput: Input;
  readonly lastTick: Outputs;
  /** The tick in which a fork of this process most recently exited. */
  readonly finalTick: Outputs | undefined;
  /** The first unsupported call that it made; null if there was none. */
  readonly refused: string | null;
  readonly diskAtStart: Disk;
  /** Its disk, including unsynced writes. */
  written(): Disk;
  /** Its listening sockets, by `portKey`. */
  servers(): ReadonlyMap<string, unknown>;
  /** The connections that it has open on the simulated network. */
  streams(): OpenStream[];
  /** What it has read from the host, if a trace should record that. */
  hostFacts?(): Readonly<Record<string, string>>;
  readonly byteOrder?: ByteOrder;
  /** By connection: the gateway that the cluster has put in front of it. */
  readonly gateways?: Map<string, Copyable>;
  /** Its ticks so far, the oldest first. */
  ticks?(): (Tick & { readonly servers: ReadonlyMap<string, unknown> })[];
  untrapped?(): Untrapped | undefined;
  readonly costs?: ReturnType<NonNullable<AnyProtocol['costs']>>;
  /** Replays all inputs on a new instance. Returns the first tick whose outputs differ, or null. */
  findDivergence(): Divergence | null;
  /**
   * Node.js only: runs a new instance through all inputs again, while hooks collect stacks and
   * waits. Without it, a story names no lines of the program.
   */
  replay?(
    beforeInput: (moment: Moment) => void,
    atEnd?: (timers: readonly PendingTimer[]) => void,
  ): void;
  /** Node.js only: forgets the last input, so that it can be given with another `survives`. */
  undo?(): void;
  /** Node.js only: for each of `lastTick.uncaught`, the emitter that had no listener for it. */
  emittersOfUncaught?(): readonly (string | null)[];
  /** Node.js only: for each of `lastTick.uncaught`, the code that had no `catch` for it. */
  awaitersOfUncaught?(): readonly (string | null)[];
}

/** A timer that is still set at the end of a replay. Times are those of the monotonic clock. */
export interface PendingTimer {
  readonly setAt: number;
  readonly ms: number;
  /** Calls it in the replayed instance. */
  fire(): void;
}

/** What an observer gets after each input of a process. */
export interface ShownTick extends Pick<Tick, 'input' | 'outputs'> {
  readonly life: Process;
  /** The number of earlier inputs of this process. */
  readonly index: number;
}

/** A tick whose outputs differed in a replay. */
export interface Divergence {
  readonly entry: Tick;
  readonly outputs: Outputs;
}
