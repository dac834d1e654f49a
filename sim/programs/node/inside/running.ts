/**
 * A running program as the simulated Node modules see it. Types only; instance.ts implements them.
 */
import type { ProcessOptions } from '../../machine/index.ts';
import type { DnsView, SlowSync, NodeId, OpenStream, Plain } from '../../../engine/index.ts';
import type { Disk } from '../../machine/disk/disk.ts';
import type { Syncs } from '../../machine/disk/sync.ts';
import type { Handlers } from '../bridge.ts';
import type { EventEmitter } from 'node:events';
import type { ServerResponse } from 'node:http';
import type { Harsh, PlannedCall, RemovableIds } from '../../machine/harsh.ts';
import type { FileCalls } from '../../machine/disk/file-calls.ts';
import type { Limit } from './limits.ts';
import type { Machine } from '../../machine/clocks.ts';
import type { End, Segment, World } from '../../machine/part.ts';
import type { Call, Immediate, Timers } from './timer-queue.ts';

export interface Running extends Machine {
  /** Whether errors capture stacks. `missed`: they do not, but the program has read one. */
  stacks: 'captured' | 'skipped' | 'missed';
  readonly startOptions: StartOptions;
  readonly id: NodeId;
  readonly world: World;
  readonly end: End | null;
  readonly diskError: 'ENOSPC' | 'EIO' | null;
  readonly isStorageSlow?: boolean;
  readonly slowSyncs?: readonly SlowSync[] | undefined;
  readonly onFileCall?: FileCalls['add'] | undefined;
  readonly dns: DnsView | null;
  readonly harsh: Harsh;
  readonly timers: Timers;
  readonly steps?: number;
  readonly immediates: Immediate[];
  readonly pendingOutput: { flush(): void }[];
  readonly sockets: Map<string, OpenSocket>;
  readonly servers: Map<string, Listening>;
  readonly holding: Set<Holding>;
  readonly own: Builtins;
  readonly disk: Disk;
  readonly syncs: Syncs;
  operations: number;
  connections: number;
  ports: number;
  /** Binds a callback to the current async context. `type` is the resource type for async hooks. */
  bound(call: Call, type?: string, handle?: object): Call;
  nextTick(call: Call, args: readonly unknown[]): void;
  step(): void;
  fail(error: unknown): void;
  /** Whether it goes on as if this `error` event had a listener. If so, the error is noted. */
  survivesEvent?(error: unknown): boolean;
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

/** A socket in a program's socket table. */
export interface OpenSocket extends Holding {
  readonly destroyed: boolean;
  readonly link: {
    readonly peer: NodeId;
    readonly isActive: boolean;
    receive(segment: Segment): void;
    probe(): boolean;
    hangUp(): void;
    toStream(): OpenStream;
  };
}

/** A server in a program's port table. */
export interface Listening {
  /** Whether the server keeps the process alive. The default is true. */
  holds?: boolean;
}

/** A compiled file. It is called with its module's variables for each evaluation. */
export type Program = (...given: unknown[]) => unknown;

export interface StartOptions extends Omit<ProcessOptions, 'runSeed' | 'start'> {
  readonly program: Program;
  /** Its files and packages, or null if it has none. */
  readonly shared: Shared | null;
  /** The path of the main file as the program sees it: /app/worker.ts */
  readonly file: string;
  /** Its working directory; default /app. */
  readonly cwd?: string;
  /** The host folders that contain its code, starting with the program's own. */
  readonly folders: readonly string[];
  /** Returns what the process gets in place of a built-in module. */
  readonly guardModule?: (name: string, module: unknown) => unknown;
  /** Takes the place of the thread pool, and calls `done` in a later tick. */
  readonly deferWork?: (what: string, done: () => void) => void;
  /** Asked before each round of immediates. After a no, the host must begin a later tick. */
  readonly mayRunImmediates?: () => boolean;
  /** Gets the uncaught error that ends the process. */
  readonly onFatal?: (error: unknown) => void;
}

/** A file of a program or of one of its packages. */
export interface Source {
  /** `/app/src/worker.ts` */
  readonly place: string;
  /** The name of its package, or null if it is not in one. */
  readonly package: string | null;
  /** The file is part of the simulator, and is always shared between processes. */
  readonly isOurs: boolean;
  /** Whether it was written as an ES module; known once it is compiled. */
  readonly isModern: boolean;
  compiled(): Program;
  /** Its code as JavaScript, if it is a file of the project. */
  text?(): string;
  /** Calls an export of this file outside the simulation, and returns the serialized result. */
  callHasher(call: HashCall): Uint8Array;
}

export interface HashCall {
  /** The export to call, or null to list the exports. */
  readonly name: string | null;
  readonly args: Uint8Array;
  /** Equal for calls with the same name and arguments. */
  readonly key: string;
  /** The seed of the random bytes that the call may draw. */
  readonly salt: string;
}

export interface Sources {
  readonly main: Source;
  /** The host paths that its processes have looked for, other than those of its modules. */
  readonly read: Set<string>;
  /** The paths of the program's own files, and of the package files that import `observe`. */
  readonly observingFiles: readonly string[];
  /** Resolves `name` or `import:name` from the file at `from`. Returns null if it is not found. */
  resolve(name: string, from: string): Source | null;
  /** A CommonJS or JSON file that is not in the project. */
  fromText(place: string, text: string): Source;
}

/** The state that all processes of a program share. */
export interface Shared {
  readonly sources: Sources;
  /** The special process in which shared files are evaluated and kept. */
  keeper: Running | null;
  /** The packages that the user has named to be shared. */
  readonly packages: Set<string>;
}

export interface Module {
  exports: unknown;
  loaded: boolean;
  readonly filename: string;
  /** The modules that it has required. */
  children: Module[];
  readonly require: (name: string) => unknown;
  readonly [more: string]: unknown;
}

export interface Builtins {
  /** Listeners of `process`. */
  readonly events: EventEmitter;
  /** This program's own members of `process`. The program may add more. */
  readonly process: OwnProcess;
  cwd: string;
  /** Its contexts of node:vm, each with a microtask queue of its own. */
  readonly contexts: object[];
  captureUncaught: ((error: unknown) => void) | null;
  readonly agents: Map<string, unknown>;
  /** `globalThis.x = 1` */
  readonly globals: Record<PropertyKey, unknown>;
  /** Per-process state of the simulated modules, by name. */
  readonly modules: Map<string, unknown>;
  /** The files that it has evaluated, and its main file. */
  readonly files: Map<Source, Module>;
  /** `require.cache`: the CommonJS modules and their stubs, by file. */
  cache: Record<string, Pick<Module, 'exports'> | undefined>;
  /** The entries that it has got for shared modules, also those that it has deleted since. */
  readonly sharedEntries: Map<string, Module>;
  /** The first hook into the loader that it has installed, and that was not called. */
  ignoredHook?: string;
  /** It has signed, authenticated or encrypted something with a key. */
  hasUsedKey?: true;
  /** It has used that cache, so it evaluates further packages itself, and they get its stubs. */
  mayStub: boolean;
  /** The packages that it has taken from the keeper. */
  readonly sharedPackages: Set<string | null>;
  main: Module | undefined;
  isLoadingPackage: boolean;
  /** If set, it has run only ES modules, which cannot assign to an undeclared variable. */
  isStrict?: boolean;
  /** The message of the last "not simulated" error. */
  refused: string | null;
  refusals: number;
  /** The package of the last native add-on that it has tried to load. */
  refusedAddOn?: string;
  /** The first such message outside the loading of a package, where errors only detect features. */
  refusedInUse: string | null;
  /** Its patches to Node's modules, and a counter of its changes to any overlaid object. */
  readonly patches: Map<object, Record<PropertyKey, unknown>>;
  changes: number;
  prepareStackTrace?: unknown;
  /** A stand-in's handlers for requests from the test. */
  handlers?: Handlers;
  /** Called when the process has handled an input, and all that follows from it at once. */
  afterInput?: (isTimer: boolean) => void;
  /** Observes each `fetch` call of a test's client. */
  onFetch?: (response: Promise<{ readonly status: number }>) => void;
  /** When each of those calls began that has no response yet, on the steady clock. */
  openFetches?: readonly number[];
  /** The calls that a test's client has begun. */
  calls?: readonly PlannedCall[];
  removable?: RemovableIds;
  /** Callbacks that remove its hooks from Node's real modules when it ends. */
  readonly releases: (() => void)[];
  /** The HTTP requests that it has not answered yet, and how many it has received in all. */
  received: {
    readonly id: number;
    readonly text: string;
    readonly address: string | undefined;
    readonly response: ServerResponse;
  }[];
  requests: number;
}

export interface OwnProcess extends Record<PropertyKey, unknown> {
  emit(event: string, ...given: unknown[]): boolean;
  exitCode: unknown;
}

/** A handle that may keep a process alive, such as a socket, a server or a message port. */
export interface Holding {
  /** False after `unref()`. */
  readonly holds: boolean;
}
