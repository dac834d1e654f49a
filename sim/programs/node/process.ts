/**
 * What sim/programs/cluster and the story need of a program and of its processes. The simulated
 * Node.js
 * implements both interfaces. Another runtime may leave out whatever is optional.
 */
import type { Forkable, OpenStream } from '../../engine/index.ts';
import type { Disk } from './disk/disk.ts';
import type { Entry, Input, Moment, Outputs, TickCache } from './history.ts';
import type { HostPlan } from './inside/harsh.ts';
import type { Shared, StartOptions } from './inside/running.ts';

/** The machine and the settings of one process. */
export type ProcessOptions = Omit<
  StartOptions,
  'program' | 'shared' | 'file' | 'folders' | 'cwd'
> & {
  /** The seed of the whole run; absent in the trial start. */
  readonly runSeed?: string;
  /**
   * Runs with this seed start the process alike: for its first step or, if `isLong`, until
   * `endStartup`. Absent for a restart.
   */
  readonly start?: { readonly seed: number; readonly isLong: boolean };
};

/** A program that can be started on any node. */
export interface Executable extends Pick<StartOptions, 'folders' | 'isStandIn'> {
  /** The process does nothing before its first input. It need not use the cluster's `cache`. */
  start(options: ProcessOptions, cache: TickCache): Process;
  /** The variables and arguments from its command, which replace those of its spec. */
  readonly given?: Pick<StartOptions, 'env' | 'args'>;
  /** The processes that its command runs before it, as in `migrate && start`. */
  readonly before?: readonly (Executable & { readonly onFailure: number | undefined })[];
  /** Whether it may record operations as a client. */
  readonly isClient: boolean;
  /** Whether it may observe the state of a Raft server. */
  readonly mayBeRaft: boolean;
  /** What it contains that cannot run in a simulation, each with its place and remedy. */
  readonly obstacles: readonly string[];
  /** Its processes check that they are deterministic, so no run before the first need do it. */
  readonly checksItself?: true;
  /** Without it, no result about a cluster with this program is cached on disk. */
  readonly inputs?: {
    /** Identifies the program and its command. */
    readonly name: string;
    /** The time before which none of its files was read. */
    readonly readAt: number;
    /** Every host path that its processes have read or looked for so far. */
    files(): readonly string[];
  };
  /** Node.js only: the packages that its processes share. */
  readonly shared?: Shared | null;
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
  /** Replays all inputs on a new instance. Returns the first tick whose outputs differ, or null. */
  findDivergence(): Divergence | null;
  /** Node.js only: the packages that it shares with other processes. */
  readonly shared?: Shared | null;
  /**
   * Node.js only: runs a new instance through all inputs again, while hooks collect stacks and
   * waits. Without it, a story names no lines of the program.
   */
  replay?(beforeInput: (moment: Moment) => void): void;
}

/** A tick whose outputs differed in a replay. */
export interface Divergence {
  readonly entry: Pick<Entry, 'input' | 'moment' | 'outputs'>;
  readonly outputs: Outputs;
}
