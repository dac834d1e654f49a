/** A running program as Node's modules see it. Types only: see instance.ts. */
import type { DnsView, NodeId, OpenStream, Plain } from '../../engine/index.ts';
import type { Disk } from '../disk/disk.ts';
import type { Syncs } from '../disk/sync.ts';
import type { Handlers } from '../stand-ins/bridge.ts';
import type { EventEmitter } from 'node:events';
import type { ServerResponse } from 'node:http';
import type { Harsh, HostPlan } from './harsh.ts';
import type { Limit } from './limits.ts';
import type { Machine } from './machine.ts';
import type { End, Part, World } from './part.ts';
import type { Call, Immediate, Timers } from './timer-queue.ts';

export interface Running extends Machine {
  /** Whether its errors get their stacks. `missed`: they do not, and it has read one. */
  stacks: 'captured' | 'skipped' | 'missed';
  readonly startOptions: StartOptions;
  readonly id: NodeId;
  readonly world: World;
  readonly end: End | null;
  readonly diskError: 'ENOSPC' | 'EIO' | null;
  readonly dns: DnsView | null;
  readonly harsh: Harsh;
  readonly timers: Timers;
  readonly immediates: Immediate[];
  readonly talkative: { flush(): void }[];
  readonly sockets: Map<string, OpenSocket>;
  readonly servers: Map<string, Listening>;
  readonly holding: Set<Holding>;
  readonly own: Builtins;
  readonly disk: Disk;
  readonly syncs: Syncs;
  operations: number;
  connections: number;
  ports: number;
  /** Makes a callback run in the async context of this moment; `type` is for async hooks. */
  bound(call: Call, type?: string): Call;
  nextTick(call: Call, args: readonly unknown[]): void;
  step(): void;
  fail(error: unknown): void;
  rejected(reason: unknown, promise: unknown): void;
  exit(code: number): never;
  checkLimit(limit: Limit, amount: number): void;
  /** `end`: the line break that belongs after the text, if any. */
  print(stream: 'stdout' | 'stderr', text: string, end?: string): void;
  finish(end: End): void;
  hangUp(end: End): void;
  signal(name: string): void;
  observe(view: Readonly<Record<string, Plain>>): void;
}

/** A socket in the table of its program. */
export interface OpenSocket extends Holding {
  readonly destroyed: boolean;
  readonly link: {
    readonly peer: NodeId;
    readonly isActive: boolean;
    receive(part: Part): void;
    probe(): boolean;
    hangUp(): void;
    toStream(): OpenStream;
  };
}

/** A server in the table of its program. */
export interface Listening {
  /** Whether the process stays alive for it; absent: yes. */
  holds?: boolean;
}

/** Names and addresses of all nodes. */
export interface Hosts {
  /** The address of a host name; null: nobody has it. */
  address(name: string): string | null;
  node(address: string): NodeId | null;
  /** The nodes of the programs that have this name, or have it among their `hosts`. */
  nodesNamed?(name: string): readonly NodeId[];
  /** Where a connection to a loopback port goes if nothing listens there. */
  forward?(port: number): Forwarded | null;
}

export interface Forwarded {
  readonly node: NodeId;
  readonly port: number;
  /** The target shares the developer's machine, so it may listen on its loopback only. */
  readonly isLocal: boolean;
}

/** A compiled file: called once for each life, with what belongs to it. */
export type Program = (...given: unknown[]) => unknown;

export interface StartOptions {
  readonly id: NodeId;
  readonly program: Program;
  /** A simulated service, not the user's code. */
  readonly isStandIn?: true;
  /** Its standard output is read by the simulation, and is no log. */
  readonly isPiped?: boolean;
  /** Its files and packages; null: it has none. */
  readonly shared: Shared | null;
  readonly seed: number;
  /** How often its node has been restarted. */
  readonly incarnation?: number;
  /** The harsh behaviours of its machine; absent: none. */
  readonly harsh?: HostPlan;
  /** It is ready when it listens on this port; 0: on any. Absent: no one waits for that. */
  readonly readyPort?: number;
  readonly hosts: Hosts;
  readonly env: Readonly<Record<string, string>>;
  readonly args: readonly string[];
  /** The program's own file as it sees it: /app/worker.ts */
  readonly file: string;
  /** Its working directory; default /app. */
  readonly cwd?: string;
  /** What its disk holds when it starts. */
  readonly disk: Disk;
  /** Folders of this machine in which its code lies, the program's own first. */
  readonly folders: readonly string[];
}

/** A file of a program or of one of its packages. */
export interface Source {
  /** `/app/src/worker.ts` */
  readonly place: string;
  /** The name of its package; null: it is in none. */
  readonly package: string | null;
  /** The simulator's own: it serves every life, whatever it does. */
  readonly isOurs: boolean;
  /** Whether it was written as an ES module; known once it is compiled. */
  readonly isModern: boolean;
  compiled(): Program;
  /** Calls an export of this file outside the simulation, and returns the serialized result. */
  callHasher(call: HashCall): Uint8Array;
}

export interface HashCall {
  /** Null: list the exports. */
  readonly name: string | null;
  readonly args: Uint8Array;
  /** Equal for calls with the same name and arguments. */
  readonly key: string;
  /** The seed of the random bytes that the call may draw. */
  readonly salt: string;
}

export interface Sources {
  readonly main: Source;
  /** What `name` or `import:name` means in the file at a place; null: nothing. */
  resolve(name: string, from: string): Source | null;
}

/** What all lives of a program have in common. */
export interface Shared {
  readonly sources: Sources;
  /** The life in which shared files are evaluated, and stay. */
  keeper: Running | null;
  /** The names of the packages that are shared. */
  readonly packages: Set<string>;
  /** Looks on while a file is evaluated. */
  watch: ((source: Source, evaluate: () => void) => void) | null;
}

export interface Module {
  exports: unknown;
  loaded: boolean;
  readonly [more: string]: unknown;
}

export interface Builtins {
  /** Listeners of `process`. */
  readonly events: EventEmitter;
  /** What `process` says of this program; a program may add to it. */
  readonly process: OwnProcess;
  cwd: string;
  /** Its contexts of node:vm, each with a microtask queue of its own. */
  readonly contexts: object[];
  captureUncaught: ((error: unknown) => void) | null;
  readonly agents: Map<string, unknown>;
  /** `globalThis.x = 1` */
  readonly globals: Record<PropertyKey, unknown>;
  /** Modules that are made once for each program. */
  readonly modules: Map<string, unknown>;
  /** The files that it has evaluated, and the first of them. */
  readonly files: Map<Source, Module>;
  main: Module | undefined;
  isLoadingPackage: boolean;
  /** The message of the last call that the simulation refused. */
  refused: string | null;
  refusals: number;
  /** The first one outside the loading of a package, where refusals only detect features. */
  refusedInUse: string | null;
  /** What it has put on modules of Node, and how often it changed anything that is overlaid. */
  readonly patches: Map<object, Record<PropertyKey, unknown>>;
  changes: number;
  prepareStackTrace?: unknown;
  /** How a stand-in answers the test. */
  handlers?: Handlers;
  /** Sees each call of `fetch` of a client. */
  onFetch?: (response: Promise<{ readonly status: number }>) => void;
  /** Takes out of Node's modules what would stay there after its end. */
  readonly releases: (() => void)[];
  /** The HTTP requests that it has not answered yet, and how many it has received in all. */
  received: { readonly id: number; readonly text: string; readonly response: ServerResponse }[];
  requests: number;
}

export interface OwnProcess extends Record<PropertyKey, unknown> {
  emit(event: string, ...given: unknown[]): boolean;
  exitCode: unknown;
}

/** Something open that may keep a process alive: a socket, a server, a port for messages. */
export interface Holding {
  /** False once it has been told to `unref()`. */
  readonly holds: boolean;
}
