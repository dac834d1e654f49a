/** The types of the options of `simulate`. */
import type { KnownFailure } from '../../engine/index.ts';
import type { FaultName } from '../../faults/index.ts';
import type { ClientTools, Describe, FinalTools } from '../../programs/cluster/index.ts';
import type { RuleResult, RuleTime, Shown } from '../../programs/cluster/index.ts';
import type { StandIn } from '../../programs/stand-ins/index.ts';
import type { MachineBehaviour, MachineName, ScenarioInput } from '../../scenario/index.ts';
import type { ServiceCheck, StartConfig } from '../../scenario/index.ts';

/** How `simulate` runs one program. */
export interface ProgramOptions {
  /** A file relative to the test (`./worker.ts`), a command (`npm start`), or a stand-in. */
  readonly run: string | StandIn;
  /**
   * `'node'` runs it on the real `node` executable, with native add-ons, worker threads and child
   * processes. That is slower than the default, the simulated Node.js, and needs Linux on x64.
   */
  readonly runtime?: 'node';
  /** `run` names a module that says how to run an installed server. */
  readonly server?: true;
  /** The options for that module. */
  readonly options?: Readonly<Record<string, unknown>>;
  /** Makes the executable in `run` a server, with arguments, files and probes for each host. */
  readonly start?: StartConfig;
  /** A real server's crashes are violations, unless their cause or stack has a `known` text. */
  readonly under_test?: boolean | { readonly known: readonly string[] };
  /** Its working directory, relative to the test. */
  readonly cwd?: string;
  /** Aliases for its host. With `'localhost'`, others reach it on their loopback address. */
  readonly hosts?: readonly string[];
  /** How many machines run it; default 1. Two workers are the hosts worker-1 and worker-2. */
  readonly count?: number;
  /**
   * Its environment variables. It inherits none from the real machine, but `'${secret:NAME}'`
   * stands for a variable of the project's `.env`, or else of the test's environment.
   */
  readonly env?: Readonly<Record<string, string | number | boolean>>;
  /** More variables, each with values of which the run's seed chooses one. */
  readonly vary?: Readonly<Record<string, readonly (string | number | boolean)[]>>;
  readonly args?: readonly (string | number | boolean)[];
  /**
   * The delay after which a supervisor restarts it when it exits, such as `'1s'`. With
   * `{ after: '1s', only: 'start' }`, only a failed start is excused.
   */
  readonly restart?:
    | string
    | { readonly after: string; readonly only: 'start'; readonly min_uptime?: string };
  /** Later versions of it: each `'upgrade'` starts the next one. */
  readonly next?: readonly string[];
  /** When it is ready; `'exit'` is for a job. Default: when it listens, if it ever does. */
  readonly ready?: { readonly port: number } | { readonly url: string } | 'exit';
  /** It starts when these programs are ready. */
  readonly after?: readonly string[];
}

/**
 * Gets the state that each running node has passed to `observe`, with its host name as `id`.
 * Returns true if the rule holds. Otherwise it returns false, or a message that says why not.
 */
type RuleOf<Name extends string, Result = boolean | string> = (
  programs: Readonly<Record<Name, readonly Shown[]>>,
  time: RuleTime,
) => Result;

/**
 * A list of kinds, or kinds with their targets. `true`: the kind may hit any program. A host such
 * as `worker-2` can be named too.
 */
export type Faults<Name extends string = string> =
  | readonly FaultName[]
  | { readonly [Kind in FaultName]?: boolean | readonly (Name | `${Name}-${number}`)[] };

interface WorkloadOptions {
  readonly kind: 'register' | 'set' | 'counter' | 'log' | 'list-append';
  /** A module or an executable, relative to the test, that performs operations on one node. */
  readonly adapter: string;
  /** The database, if there are several programs. */
  readonly program?: string;
  /** The adapter's variables and arguments. */
  readonly env?: ProgramOptions['env'];
  readonly args?: ProgramOptions['args'];
  /** How many clients each node has; default 2. */
  readonly clients?: number;
  /** Total requests per second; default 15. */
  readonly rate?: number;
  /** After this time the outcome of a request is unknown; default `'2s'`. */
  readonly timeout?: string;
  /** False for a register without compare-and-set. */
  readonly cas?: boolean;
  /** The isolation level of list-append; default `'strict-serializable'`. */
  readonly consistency?: string;
  /** Operators' commands of the adapter. `leave` and `join` change the members. */
  readonly commands?: readonly string[];
}

/** Faults name its replicas as the program `replica`. */
interface ReplicasWorkload extends Pick<WorkloadOptions, 'program' | 'env' | 'args'> {
  readonly kind: 'replicas';
  /** A module, relative to the test, that opens one replica. Its type is `ReplicaAdapter`. */
  readonly adapter: string;
  /** Whether the replicas must agree on the order of the elements too. */
  readonly ordered?: boolean;
  /** The server keeps confirmed edits in a power cut, so faults may crash it. */
  readonly durable?: boolean;
  /** False if the replicas cannot remove elements. */
  readonly remove?: boolean;
  /** How many replicas each host of the server has; default 2. */
  readonly clients?: number;
  /** Total edits per second, apart from bursts and pauses; default 15. */
  readonly rate?: number;
  /** The time for `close`; default `'2s'`. */
  readonly timeout?: string;
}

/** The options of `simulate`: the programs, their faults, and what must hold. */
export interface SimulateOptions<Name extends string = string> {
  /** The programs, by host name. */
  readonly programs: Readonly<Record<Name, StandIn | ProgramOptions>>;
  /**
   * The only faults that are injected: kinds, `['kill', 'pause']`, or kinds with the programs that
   * they may hit, `{ kill: ['worker'], pause: true }`. Default: crash, kill, partition, break,
   * delay, pause and clock; with UDP also loss, duplicate and reorder.
   */
  readonly faults?: Faults<NoInfer<Name> | 'replica'>;
  /**
   * Harsh behaviours of a real machine, such as TCP writes that arrive in several chunks. With the
   * default, `'harsh'`, each run enables some at random. `'mild'` enables none. `'linux'` has only
   * what Linux does with ext4 and Ethernet. `{ split_writes: false }` sets a single one.
   */
  readonly machine?:
    | MachineName
    | {
        readonly [
          Key in MachineBehaviour | 'linux' | 'staggered_starts' | 'host_details'
        ]?: boolean;
      };
  /**
   * A file or a command that runs once, with the variables of the first service: `'npm run
   * migrate'`. Every run starts from the databases and files that it leaves.
   */
  readonly setup?: string;
  /**
   * The workload: a function, or a module that exports one. Each client calls it in a loop. The
   * function is passed as source text, so it cannot use variables or imports of the test.
   */
  readonly client?: string | ((tools: ClientTools) => unknown);
  /** A ready workload for a database, in place of `client`. */
  readonly workload?: WorkloadOptions | ReplicasWorkload;
  /** How many clients run, each on a machine that faults do not hit; default 2. */
  readonly clients?: number;
  /**
   * Runs in the test at the end of each run, when the faults have ended and the system is quiet. It
   * gets each stand-in under its name, and fails by throwing.
   */
  readonly finally?: (tools: FinalTools<NoInfer<Name>>) => unknown;
  /** The virtual time between the last calls of the clients and `finally`; default `'5s'`. */
  readonly quiet?: string;
  /**
   * The virtual time that programs get to make progress after the last fault; default `'90s'`. In a
   * test with a `duration`, `eventually` rules get it only if it is stated.
   */
  readonly recoveryTime?: string;
  /**
   * When a check ends in a run that Schism lengthens, by its id or the title of an `always` rule:
   * `{ 'stock is left': '15s' }` for test data that lasts no longer.
   */
  readonly checkedUntil?: Readonly<Record<string, string>>;
  /** Rules that must hold at every moment (safety), by title. */
  readonly always?: Readonly<Record<string, RuleOf<NoInfer<Name>, RuleResult>>>;
  /** Rules that must become true after the last fault (liveness), by title. */
  readonly eventually?: Readonly<Record<string, RuleOf<NoInfer<Name>, RuleResult>>>;
  /** Rules that must be true at some moment of at least one run, or the test is inconclusive. */
  readonly sometimes?: Readonly<Record<string, RuleOf<NoInfer<Name>>>>;
  /** Turns a binary message into text for the report: `(bytes) => 'Vote term=3'`. */
  readonly describe?: Describe;
  /** The consistency model for the history that `operation` records; default linearizable. */
  readonly consistency?: ScenarioInput['consistency_requirement'];
  /** Checks for HTTP services that must be tested. With a `client`, all are on by default. */
  readonly checks?: readonly ServiceCheck[];
  /** Ids of built-in checks to turn off, such as `'programs/no-uncaught-error'`. */
  readonly skip?: readonly string[];
  /** Accepted failures, which are only counted. The report of a failure prints its entry. */
  readonly known?: readonly KnownFailure[];
  /**
   * Titles of `always` rules, or ids of checks, that must hold however slow programs and messages
   * are. Their failures are told in far fewer events. Whatever rests on a lease does not qualify.
   */
  readonly independentOfTime?: readonly string[];
  /**
   * Titles of `always` rules, or ids of checks, that check a step and not its result. After a
   * violation of one, the search goes on to look for harm. Without harm, that violation is the
   * failure.
   */
  readonly earlyWarnings?: readonly string[];
  /**
   * A limit of real time for searching and shrinking. In a test that passes, the check of
   * determinism counts for up to half of it. The result then depends on the machine's speed.
   * Default: SCHISM_TIME, or only the timeout of the test.
   */
  readonly time?: string;
  /** Default: a fixed amount of work, and at least 36 runs; with `time`, as many as fit. */
  readonly runs?: number;
  /**
   * The test is inconclusive if `time` or its timeout ends the search. Default: only if the timeout
   * leaves under half of the stated `runs`, or `time` a single run.
   */
  readonly requireAllRuns?: boolean;
  /** The test is inconclusive if a check had no evidence. It includes `requireAllRuns`. */
  readonly strict?: boolean | string;
  /** Looks for up to this many distinct failures. Default 5. */
  readonly maxFailures?: number;
  /** Finds and shrinks this many violations, and reports the shortest. Default 1. */
  readonly shrinkAttempts?: number;
  /** The folder for the files of a violation; end a new one with `/`. Default `out/`. */
  readonly out?: string;
  /** How long the load and the faults last, in virtual time; default: 2 s to several minutes. */
  readonly duration?: string;
  /**
   * The seed of the first run. Later runs count up from it. Default: SCHISM_SEED, or a random one.
   */
  readonly seed?: number;
  /** One strategy in place of the portfolio, such as `'timelines'`. */
  readonly strategy?: string;
  /** A folder of this test, relative to its file. Failures are kept there, and tried first. */
  readonly regressions?: string;
  /** Ends the search or the shrink early. What was found by then is reported. */
  readonly signal?: AbortSignal;
}
