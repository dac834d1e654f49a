/** What the parts of the command reader share: its results, and the state of a shell. */
import type { SyntaxNode } from 'unbash';
import type { Env, Findings } from '../findings.ts';
import type { Locate } from '../image/files.ts';
import type { Script } from '../image/sql.ts';

/** One process. Its paths are those of this machine. */
export interface Step {
  readonly file: string;
  readonly args: readonly string[];
  readonly env: Env;
  /** Modules of `--require` and `--import`, as paths. */
  readonly preloads: readonly string[];
  /** The other flags of `node`, which only the real one applies. */
  readonly flags?: readonly string[];
  /** The file is an installed command such as `python3`, and no Node program. */
  readonly isInstalled?: true;
  readonly cwd: string;
  /** The index of the step that follows if this one fails; left out, the command fails. */
  onFailure?: number;
}

/** The circumstances of one command. In a container, `cwd` is a path of the container. */
export interface Call {
  readonly env: Env;
  readonly cwd: string;
  readonly place: string;
  /** A here-document. */
  readonly input?: string | undefined;
}

export interface Launch {
  readonly steps: Step[];
  /** SQL that the command applies with a native tool, and the database URL if it names one. */
  readonly sql: (Script & { readonly url?: string | undefined })[];
  /** The tool, if the command serves a front end. */
  frontEnd?: string;
  /** Set if a process manager stops the process by a signal of its own choice. */
  stopSignal?: string;
  /** A process manager starts the last step again when it exits. */
  restarts?: boolean;
}

/** The methods that return a boolean say whether the command succeeds if each Node process does. */
export interface Shell extends Launch {
  readonly locate: Locate;
  readonly isContainer: boolean;
  readonly found: Findings;
  /** The `&` after which no further process may start, and the number of steps up to it. */
  background?: { readonly place: string; readonly steps: number };
  run(words: readonly string[], call: Call): boolean;
  /** Runs a file of the project, or the program of an installed package. */
  execute(command: string, args: readonly string[], call: Call): boolean;
  /** As `sh -c`. */
  line(text: string, call: Call, params?: readonly string[]): boolean;
  /** Runs a shell script that is in a file. */
  script(file: string, frame: Frame): boolean;
  /** The file that a path of the command means, if it exists. */
  find(path: string, call: Pick<Call, 'cwd'>): string | undefined;
  /** The folders of this machine that the working directory stands for. */
  folders(call: Pick<Call, 'cwd'>): string[];
  /** Notes that a command is not run. */
  skip(name: string, args: readonly string[]): true;
  /** The steps since `from` go on at the step `next` if they fail; by default after the last. */
  mayFail(from: number, next?: number): void;
  /** Adds a step that waits for the servers that a probe such as `nc -z db 5432` names. */
  waitFor(probe: string, call: Pick<Call, 'env' | 'cwd'>): void;
  /** Adds a step that lets time pass. */
  sleep(seconds: number, call: Pick<Call, 'cwd'>): void;
  /** Guards against a script that calls itself. */
  nested(follow: () => boolean): boolean;
}

/** Follows one tool. Returns 'other' for a use of the tool that it does not know. */
export type Tool = (args: readonly string[], call: Call, shell: Shell) => unknown;

/** The state of one `sh` process. */
export interface Frame {
  env: Env;
  cwd: string;
  params: readonly string[];
  readonly assign: (name: string, value: string) => void;
  /** Variables that are assigned but not exported. */
  readonly local: Set<string>;
  readonly functions: Map<string, SyntaxNode>;
  /** `set -e` */
  stopsOnError: boolean;
  /** `set -a` */
  exportsAll: boolean;
  /** The command that is leaving the script, a function or a loop. */
  leaving: 'exit' | 'return' | 'break' | 'continue' | null;
}

export function frameOf(env: Env, cwd: string, params: readonly string[]): Frame {
  const frame: Frame = {
    env,
    cwd,
    params,
    assign(name, value) {
      if (!Object.hasOwn(frame.env, name) && !frame.exportsAll) frame.local.add(name);
      frame.env = { ...frame.env, [name]: value };
    },
    local: new Set(),
    functions: new Map(),
    stopsOnError: false,
    exportsAll: false,
    leaving: null,
  };
  return frame;
}
