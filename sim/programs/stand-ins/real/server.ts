/** How to run an installed executable as a server. docs/services.md is the guide. */

/** One machine of the server's cluster. */
export interface ServerNode<Options = Readonly<Record<string, unknown>>> {
  /** Its host name: `etcd-2`. */
  readonly host: string;
  /** The host names of all `count` machines, with its own. */
  readonly hosts: readonly string[];
  /** The IPv4 address of a host. */
  readonly addressOf: (host: string) => string;
  readonly options: Options;
  /** The path of the executable. */
  readonly executable: string;
  /** What the executable prints for `--version`; empty for a server without `tested`. */
  readonly version: string;
}

/** A request from the server's own machine, on a new connection. */
export interface Probe {
  readonly port: number;
  readonly send?: string | Uint8Array;
  /** Tested on all that the server has replied so far. Default: it accepts the connection. */
  readonly expect?: RegExp | ((reply: Buffer) => boolean);
}

/** How one node of a `Server` starts: its arguments, variables and files. */
export interface Launch {
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** Its new disk, by paths below /data, /run or /tmp. A final slash makes a folder. */
  readonly files?: Readonly<Record<string, string | Uint8Array>>;
  /** Commands that run once, before its first start. Names are looked up on the `PATH`. */
  readonly init?: readonly (readonly string[])[];
  /**
   * Commands that run once beside the server, when all hosts listen. All hosts finish their first
   * command before any begins its second, and an empty command skips a turn.
   */
  readonly form?: readonly (readonly string[])[];
  /** How long it runs after its probes have passed, before it counts as ready. */
  readonly warmUpMs?: number;
  /** It starts when these hosts are ready. */
  readonly after?: readonly string[];
  /** It is ready when these have passed, in this order. Each is repeated until it passes. */
  readonly ready: readonly Probe[];
}

/**
 * Sends bytes, and lets virtual time pass until `isComplete` accepts the reply. Without
 * `isComplete`, the reply ends when the server closes the connection.
 */
export type Exchange = (
  request: string | Uint8Array,
  isComplete?: (reply: Buffer) => boolean,
) => Buffer;

/** What a view uses to query a copy of the cluster at the end of a run. */
export interface ViewTools {
  /** Opens a connection from the server's own machine, in place of the one before. */
  readonly connect: (port: number) => Exchange;
  /** Reports a mistake in the test's query, which is not a violation. */
  readonly refuse: (why: string) => never;
}

/** Says how to run an installed server: how a node starts, and when it is ready. */
export interface Server<Options = Readonly<Record<string, unknown>>> {
  /** Names on the `PATH` or in `/usr/sbin`, or paths. The first that exists runs. */
  readonly executables: readonly string[];
  /** The command that installs it. */
  readonly install: string;
  /** The versions with which it was tested, such as `3.4`. Reports point out any other. */
  readonly tested?: readonly string[];
  /** Checks the options and fills in defaults, as a schema of Zod does. `bin` names the file. */
  readonly options?: { parse(given: unknown): Options };
  start(node: ServerNode<Options>): Launch;
  /** What `finally` gets under the host's name. */
  view?(tools: ViewTools, node: ServerNode<Options>): object;
  /** Reports leave out the traffic among machines that have this, such as heartbeats. */
  readonly hidesPeers?: boolean;
  /** Matches the last lines of an exit that an operator has caused, as of a removed member. */
  readonly expectedExit?: RegExp;
  /** Selects the lines of its log that reports show. Default: all. */
  logLine?(line: string): string | null;
}
