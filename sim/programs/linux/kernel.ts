/**
 * The state of one node's kernel, and what all calls share. The state holds no closure and no
 * `#private` field, and a call that waits is simply made again, so `snapshot.ts` can copy it.
 */
import type { Content, End, Outputs, ProcessOptions } from '../machine/index.ts';
import { MICROSECOND, words } from './abi.ts';
import type { DiskState } from './files/disk-state.ts';
import type { Pauses } from './interruptions/state.ts';
import type { Refusals } from './refusals.ts';
import type { SemaphoreRequest, SemaphoreSet } from './semaphore-state.ts';
import { REG, type Stepper } from './stepper.ts';

export interface Kernel extends DiskState<Thread> {
  options: ProcessOptions;
  /** The monotonic clock in nanoseconds. It may be a little ahead of the engine's. */
  now: number;
  /** What `now` shows when the steady clock of the engine shows 0. */
  readonly bootTime: number;
  /** The seconds by which the program's monotonic clock is ahead of `now`. */
  clockShift: number;
  /** `now + wallOffset` is the wall clock, in nanoseconds since `EPOCH`. */
  wallOffset: number;
  /** `now + trueOffset` is the true time since the run began, in nanoseconds. */
  trueOffset: number;
  /** No wait and no timer ends before this time. */
  deadline: number;
  /** A call that waits for `change` may now succeed. */
  hasChanged: boolean;
  threads: Thread[];
  /** The first is the node's program. Those that have ended stay until they are waited for. */
  processes: Process[];
  timers: Timer[];
  running: Thread | null;
  lastId: number;
  /** Chooses threads and delays. It is seeded anew for each step. */
  readonly schedule: Random;
  /** What the program gets as random bytes. */
  readonly entropy: Random;
  /** How many numbers `std::random_device` has drawn. */
  deviceDraws: number;
  readonly refusals: Refusals;
  /** A hash of all calls so far, and their number. */
  callsHash: number;
  calls: number;
  /** While two machines are compared: the number of each call, and the hash after it. */
  callLog: number[] | null;
  /** How many steps in a row have ended while threads still ran. */
  busySteps: number;
  readonly pauses: Pauses;
  /** The functions of the thread that a signal has most recently killed. */
  fatalStack: readonly string[];
  /** In this step, a process has ended with `code` in the handler of a fatal signal. */
  caughtCrash: { readonly end: End; readonly code: number } | null;
  locks: readonly FileLock[];
  /** By their ids. Null for one that has been removed. */
  readonly semaphoreSets: (SemaphoreSet | null)[];
  network: KernelNetwork;
  /** What the current step has done. */
  world: Outputs;
  /** Receives the host paths that the node reads or misses, and with a final slash lists. */
  readonly hostFiles: Set<string>;
}

/** What the rest of the kernel needs of `net/network.ts`. */
export interface KernelNetwork extends Timer {
  /** Delivers the traffic on the loopback interface. */
  settle(): void;
  /** Sends what the sockets have written to other nodes. Call it before a sync holds that back. */
  flush(): void;
}

export interface Process {
  readonly pid: number;
  parent: Process | null;
  /** The real process. It is closed once `status` is set. */
  memory: Stepper;
  /** As `wait4` reports it; null while it runs. */
  status: number | null;
  readonly descriptors: Map<number, Descriptor>;
  /** By signal; absent for the default action. */
  actions: (SignalAction | undefined)[];
  /** Signals that any of its threads may take. */
  pending: PendingSignal[];
  cwd: string;
  umask: number;
  executable: string;
  /** The arguments of its `execve`, whatever it has since written over them. */
  args: readonly string[];
  /** That of its first thread, which it keeps after its end. */
  name: string;
  /** The uptime of the machine at its start. */
  readonly startedAt: number;
  /** Where its arguments and its variables begin in its memory, and where they end. */
  strings: Readonly<Record<'args' | 'env' | 'end', number>>;
  heapEnd: number;
  nextMapping: number;
  /** What has been added to the addresses in its executable. */
  imageBase: number;
  /** The path of its executable on the host. */
  image: string | undefined;
  /** Undefined until that is decided. */
  hasTraps: boolean | undefined;
  /** A fork would share this memory, so no snapshot can be taken. */
  hasSharedMemory: boolean;
  mappings: readonly Mapping[];
  /** Its private mappings of the node's own files, each with the content that it was made of. */
  copies: readonly (Mapping & { readonly content: Content })[];
  /** Its shared memory. Processes that have one in common hold the same object. */
  shared: readonly { from: number; to: number }[];
  /** After `vfork`: the thread whose memory it uses until it calls `execve` or ends. */
  lender: Thread | null;
  group: number;
  session: number;
  niceness: number;
  isDumpable: boolean;
  hasNoNewPrivileges: boolean;
  /** The signal that it gets when its parent ends, or 0. */
  orphanSignal: number;
  /** The soft and the hard limit of each resource; -1 is none. */
  limits: Readonly<Record<number, readonly [number, number]>>;
  signalsRaised: number;
  /** The descriptor of its last `epoll_wait`, or -1. */
  lastEpoll: number;
}

export interface Thread {
  readonly kernel: Kernel;
  readonly process: Process;
  id: number;
  /** Its index in the stepper, and the address of its saved registers there. */
  readonly slot: number;
  readonly registers: number;
  /** The number and the six arguments of its last call. */
  readonly call: number[];
  /** `change`: its call is made again whenever something changes. Otherwise only at `deadline`. */
  waitsFor: 'change' | 'futex' | 'time' | 'vfork' | 'disk' | 'nothing, it has ended' | null;
  deadline: number;
  /** What a call that waits has done so far. It is 0 when a call begins. */
  progress: number;
  readonly futex: { address: number; bits: number; since: number };
  /** What its call waits for, if that is a lock of `fcntl`. */
  wantedLock: FileLock | undefined;
  semaphoreRequest: SemaphoreRequest | undefined;
  /** The list of its last `poll`. As in Linux, a call that waits reads it only once. */
  polled: Buffer | undefined;
  /** How many of its calls in a row were yields. */
  polls: number;
  /** On Linux its call would have returned at once; see `pollDelay`. */
  isOnlyPolling: boolean;
  /** Set while it spins, yields or is interrupted: it is not chosen before this time. */
  restsUntil: number;
  /** On which side of its last call it has been interrupted. */
  paused: 'before' | 'after' | undefined;
  /** Only for Go's monitor: how many of its next sleeps end on time. */
  shortNaps: number | undefined;
  blocked: bigint;
  /** The mask to restore after a call that has replaced it for its wait. */
  blockedBefore: bigint | null;
  pending: PendingSignal[];
  /** The fatal signal whose handler it has entered last; see `caughtBy`. */
  caught: CaughtSignal | null;
  signalStack: { readonly base: number; readonly size: number };
  clearOnExit: number;
  name: string;
}

/** A fatal signal whose handler is running. */
export interface CaughtSignal {
  readonly signal: number;
  /** The registers of the code that it has interrupted. */
  readonly rip: number;
  readonly rsp: number;
  /** The handler's frame, and the address to which it returns, which lies there. */
  readonly frame: number;
  readonly restorer: number;
  /** The lowest address of the handler's stack. */
  readonly lowest: number;
  /** The last lines of standard error before the signal. */
  readonly printed: readonly string[];
}

/** A mapping of a file, between two addresses. */
export interface Mapping {
  readonly inode: number;
  readonly path: string;
  readonly from: number;
  readonly to: number;
  readonly offset: number;
  readonly protection: number;
  /** Whether the file was open for writing. */
  readonly mayWrite: boolean;
}

export interface FileLock {
  /** For a file that is not on the disk: the name of a device, or else the open file. */
  readonly inode: number | string | OpenFile;
  /** An open file, or the id of a process. */
  readonly owner: OpenFile | number;
  /** The locks of `flock` and of `fcntl` do not see each other. */
  readonly isFlock: boolean;
  readonly isExclusive: boolean;
  readonly from: number;
  readonly to: number;
}

export interface SignalAction {
  readonly handler: number;
  readonly flags: number;
  readonly restorer: number;
  readonly mask: bigint;
}

export interface PendingSignal {
  readonly signal: number;
  /** `si_code`, and the union that follows it in `siginfo_t`. */
  readonly code: number;
  readonly details: Buffer;
  /** The thread's own instruction caused it, so it can be neither blocked nor ignored. */
  readonly isFault?: true;
}

export interface Timer {
  /** Infinity while it is not set. */
  expiry: number;
  /** Must move `expiry` past `kernel.now`. */
  expire(kernel: Kernel): void;
}

interface Descriptor {
  readonly file: OpenFile;
  closesOnExec: boolean;
}

/** What a descriptor refers to: a pipe, a file, a socket. `files/open-file.ts` has the defaults. */
export interface OpenFile {
  /** The access mode and the status flags of `open`. */
  flags: number;
  /** How many descriptors refer to it. */
  users: number;
  /** Counts the events that an edge-triggered epoll reports. */
  readonly edges: number;
  /** It has `POLLIN` and `POLLOUT` without `POLLRDNORM` and `POLLWRNORM`. */
  readonly hasNoData?: true;
  /** At most `length` bytes, none at the end, or an error such as `E.AGAIN`. Never waits. */
  read(thread: Thread, length: number): Uint8Array | number;
  /** Returns how many bytes it took, or an error. Never waits, and may keep `bytes`. */
  write(thread: Thread, bytes: Buffer): number;
  /** A set of `POLL` bits. A change must set `kernel.hasChanged`. */
  readiness(): number;
  status(kernel: Kernel): Status;
  /** What a lock on it covers. */
  readonly lockTarget: FileLock['inode'];
  /** Of a pipe or socket, once `fchmod` has changed them. */
  permissions: number | undefined;
  /** Its last descriptor has been closed. */
  close(kernel: Kernel): void;
}

export interface Status {
  readonly mode: number;
  readonly inode?: number;
  /** `st_ino`, if it is not `inode`. */
  readonly serial?: number;
  readonly links?: number;
  readonly size?: number;
  /** `st_dev`, if it is not that of the disk. */
  readonly fileSystem?: number | undefined;
  /** The bytes of its blocks. */
  readonly occupied?: number;
  /** Of a device: its major and minor number. */
  readonly device?: number;
  /** In milliseconds since 1970. */
  readonly modified?: number;
  readonly accessed?: number;
  readonly changed?: number;
}

/** The call has not finished: the thread waits, or has ended. */
export const WAITS = Symbol('waits');
/** The call has set the registers itself. */
export const NO_RESULT = Symbol('no result');
export type Result = number | typeof WAITS | typeof NO_RESULT;

/** Arguments are whole registers, so an `int` needs `| 0`. Only declared ones are hashed. */
export type Handler = (
  thread: Thread,
  a: number,
  b: number,
  c: number,
  d: number,
  e: number,
  f: number,
) => Result;
export type Calls = Readonly<Record<string, Handler>>;

export const PROCESSORS = 2;
/** Linux lets a timed wait end this much later (`timer_slack_ns`). */
const TIMER_SLACK = 50 * MICROSECOND;

export type Random = { state: number };

/** SplitMix32. */
export function draw(random: Random, bound: number): number {
  random.state = (random.state + 0x9e37_79b9) | 0;
  let bits = Math.imul(random.state ^ (random.state >>> 16), 0x21f0_aaad);
  bits = Math.imul(bits ^ (bits >>> 15), 0x735a_2d97);
  return ((bits ^ (bits >>> 15)) >>> 0) % bound;
}

export function randomBytes({ entropy }: Kernel, length: number): Buffer {
  const bytes = Buffer.allocUnsafe(length);
  for (let i = 0; i < length; i++) bytes[i] = draw(entropy, 256);
  return bytes;
}

/**
 * Makes the thread wait for at most `timeout` nanoseconds, after which the result is `late`. When
 * the call is made again, the first deadline stays.
 */
export function wait(
  thread: Thread,
  reason: 'change' | 'futex' | 'time' | 'vfork',
  timeout = Infinity,
  late = 0,
): number | typeof WAITS {
  const { kernel } = thread;
  if (thread.waitsFor !== null) return kernel.now >= thread.deadline ? late : WAITS;
  if (timeout <= 0) return late;
  thread.waitsFor = reason;
  thread.deadline = kernel.now + timeout + draw(kernel.schedule, TIMER_SLACK);
  kernel.deadline = Math.min(kernel.deadline, thread.deadline);
  return WAITS;
}

/** Set to list every call with its result; see `test/linux/run.ts`. */
export const tracing = { onCall: null as ((thread: Thread, result: Result) => void) | null };

/** Ends the thread's call, so that it can run again. */
export function finish(thread: Thread, result: number | typeof NO_RESULT): void {
  tracing.onCall?.(thread, result);
  thread.waitsFor = null;
  thread.deadline = Infinity;
  thread.progress = 0;
  thread.isOnlyPolling = false;
  thread.wantedLock = undefined;
  thread.semaphoreRequest = undefined;
  if (result !== NO_RESULT) thread.process.memory.setResult(thread.slot, result);
}

/** Writes `bytes` to `address` unless that is null, and returns `result`. */
export function give({ process }: Thread, address: number, bytes: Uint8Array, result = 0): number {
  if (address !== 0) process.memory.write(address, bytes);
  return result;
}

export function setRegisters(
  thread: Thread,
  values: Partial<Record<keyof typeof REG, number>>,
): void {
  for (const [name, value] of Object.entries(values))
    thread.process.memory.write(thread.registers + REG[name as keyof typeof REG], words(value));
}

export const threadsOf = ({ threads }: Kernel, process: Process): Thread[] =>
  threads.filter((thread) => thread.process === process);
