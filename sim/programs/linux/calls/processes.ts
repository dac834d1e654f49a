/** The start and the end of threads and processes. */
import { basename } from 'node:path';
import { allOf, E, ints, SIG, words } from '../abi.ts';
import { STACK_SIZE } from '../address-space.ts';
import { uptimeOf } from '../choices.ts';
import { interpreterLine, readElf } from '../elf.ts';
import { noteCaughtCrash } from '../ending.ts';
import { fail, notModelled, refuse, refuseFlags } from '../errors.ts';
import { collectStores, unmapFiles } from '../files/mappings.ts';
import { closeDescriptor, MOST_DESCRIPTORS, RLIMIT_NOFILE } from '../files/open-file.ts';
import { bytesOf, find } from '../files/tree.ts';
import { finish, give, NO_RESULT, setRegisters, threadsOf, wait, WAITS } from '../kernel.ts';
import type { Calls, Kernel, Process, Result, Thread } from '../kernel.ts';
import { checkLimit } from '../limits.ts';
import { load, type Image, type Invocation } from '../loader.ts';
import { REG, THREAD_SIZE } from '../stepper.ts';
import { tellParent } from './children.ts';
import { wakeFutex } from './futex.ts';
import { absolute } from './paths.ts';
import { undoSemaphores } from './semaphores.ts';
import { IGNORE, NO_STACK, raiseInProcess, sentBy } from './signals.ts';
import { setName } from './system.ts';
import { deleteTimers } from './timers.ts';

// prettier-ignore
const CLONE = {
  VM: 0x100, PIDFD: 0x1000, VFORK: 0x4000, THREAD: 0x1_0000, SETTLS: 0x8_0000,
  PARENT_SETTID: 0x10_0000, CHILD_CLEARTID: 0x20_0000, CHILD_SETTID: 0x100_0000,
  SYSVSEM: 0x4_0000, DETACHED: 0x40_0000, UNTRACED: 0x80_0000,
};
/** Threads share their memory, directories, descriptors and handlers. Processes cannot. */
const [SHARED_BY_THREADS, EXIT_SIGNAL] = [0xf00, 0xff];
const ARCH = { SET_GS: 0x1001, SET_FS: 0x1002, GET_FS: 0x1003 };
const [MOST_INTERPRETERS, RLIMIT_STACK, RLIMIT_CORE] = [4, 3, 4];

/** What the first process starts with, and others inherit. */
export function firstSettings(pid: number) {
  const limits = {
    [RLIMIT_STACK]: [STACK_SIZE, -1],
    [RLIMIT_CORE]: [0, -1],
    [RLIMIT_NOFILE]: [MOST_DESCRIPTORS, MOST_DESCRIPTORS],
  } as Process['limits'];
  return {
    mappings: [],
    copies: [],
    shared: [],
    lender: null,
    group: pid,
    session: pid,
    niceness: 0,
    isDumpable: true,
    hasNoNewPrivileges: false,
    orphanSignal: 0,
    limits,
    signalsRaised: 0,
    image: undefined,
    hasTraps: undefined,
    lastEpoll: -1,
  };
}

export function addThread(kernel: Kernel, process: Process, id: number, blocked = 0n): Thread {
  checkLimit('threads', kernel.threads.length + 1);
  const neighbours = kernel.threads.filter((other) => other.process.memory === process.memory);
  const taken = new Set(neighbours.map(({ slot }) => slot));
  let slot = 0;
  while (taken.has(slot)) slot++;
  const thread: Thread = {
    kernel,
    process,
    id,
    slot,
    registers: process.memory.layout.threads + slot * THREAD_SIZE,
    call: [0, 0, 0, 0, 0, 0, 0],
    waitsFor: null,
    deadline: Infinity,
    progress: 0,
    futex: { address: 0, bits: 0, since: 0 },
    wantedLock: undefined,
    semaphoreRequest: undefined,
    polled: undefined,
    polls: 0,
    isOnlyPolling: false,
    restsUntil: 0,
    paused: undefined,
    shortNaps: undefined,
    blocked,
    blockedBefore: null,
    pending: [],
    caught: null,
    signalStack: NO_STACK,
    clearOnExit: 0,
    name: '',
  };
  kernel.threads.push(thread);
  return thread;
}

function removeThreads(kernel: Kernel, ended: readonly Thread[]): void {
  for (const thread of ended) {
    thread.waitsFor = 'nothing, it has ended';
    thread.deadline = Infinity;
  }
  kernel.threads = kernel.threads.filter((thread) => !ended.includes(thread));
}

/** Lets the thread that has called `vfork` continue. */
function returnMemory(process: Process): void {
  if (process.lender?.waitsFor === 'vfork') finish(process.lender, process.pid);
  process.lender = null;
}

/** Before its memory is dropped: neither it nor a child of `vfork` may use the other's. */
function separate(kernel: Kernel, process: Process): void {
  const borrowers = kernel.processes.filter(({ lender }) => lender?.process === process);
  for (const one of process.lender === null ? borrowers : [process]) {
    one.memory = one.memory.fork();
    returnMemory(one);
  }
}

/** For a core file: is called while a process that ends still has its memory. */
export const watched = new WeakMap<Kernel, (process: Process, status: number) => void>();

/** `status`: the exit code times 256, or the fatal signal. */
export function endProcess(kernel: Kernel, process: Process, status: number): void {
  watched.get(kernel)?.(process, status);
  noteCaughtCrash(kernel, process, status);
  unmapFiles(kernel, process);
  if (process.lender === null) {
    separate(kernel, process);
    process.memory.end();
  } else returnMemory(process);
  process.status = status;
  deleteTimers(kernel, process, true);
  removeThreads(kernel, threadsOf(kernel, process));
  undoSemaphores(kernel, process);
  for (const descriptor of process.descriptors.keys()) closeDescriptor(kernel, process, descriptor);
  for (const other of kernel.processes) {
    if (other.parent !== process) continue;
    other.parent = null;
    if (other.orphanSignal !== 0 && other.status === null) {
      raiseInProcess(kernel, other, sentBy(process.pid, other.orphanSignal));
    }
  }
  kernel.processes = kernel.processes.filter(
    (one, i) => i === 0 || one.status === null || one.parent !== null,
  );
  kernel.hasChanged = true;
  tellParent(kernel, process);
}

function openExecutable({ kernel, process }: Thread, name: string) {
  const { inode, path } = find(kernel, absolute(process.cwd, name));
  if (inode.kind !== 'file' || (inode.mode & 0o111) === 0) fail(E.ACCES);
  return { path, shipped: inode.shipped, bytes: bytesOf(kernel, inode) };
}

function imageOf({ path, shipped, bytes }: ReturnType<typeof openExecutable>): Image {
  const elf = readElf(bytes);
  if ('problem' in elf) return fail(E.NOEXEC);
  return {
    elf,
    path: shipped ?? notModelled(`running ${path}, an executable that it has written`),
  };
}

export function execute(thread: Thread, call: Invocation, path = call.name, depth = 0): Result {
  const { kernel, process } = thread;
  const file = openExecutable(thread, path);
  const line = interpreterLine(file.bytes);
  if (line !== null) {
    const args = [...line, path, ...call.args.slice(1)];
    return depth === MOST_INTERPRETERS
      ? E.LOOP
      : execute(thread, { ...call, args }, line[0], depth + 1);
  }
  const program = imageOf(file);
  const { interpreter } = program.elf;
  const linker = interpreter === null ? null : imageOf(openExecutable(thread, interpreter));
  unmapFiles(kernel, process);
  separate(kernel, process);
  deleteTimers(kernel, process, false);
  for (const [descriptor, { closesOnExec }] of process.descriptors)
    if (closesOnExec) closeDescriptor(kernel, process, descriptor);
  removeThreads(
    kernel,
    threadsOf(kernel, process).filter((other) => other !== thread),
  );
  process.actions = process.actions.map((action) =>
    action?.handler === IGNORE ? action : undefined,
  );
  Object.assign(process, {
    executable: file.path,
    args: call.args,
    isDumpable: true,
    hasSharedMemory: false,
    shared: [],
    copies: [],
  });
  Object.assign(thread, { id: process.pid, caught: null, signalStack: NO_STACK, clearOnExit: 0 });
  setName(thread, basename(call.name));
  load(thread, program, linker, call);
  return NO_RESULT;
}

function forkProcess(thread: Thread, pid: number, borrows: boolean): Process {
  const { kernel, process } = thread;
  checkLimit('processes', kernel.processes.length + 1);
  collectStores(kernel);
  const descriptors = new Map(
    [...process.descriptors].map(([number, one]) => [number, { ...one }]),
  );
  for (const { file } of descriptors.values()) file.users++;
  const own = { pid, parent: process, descriptors, actions: [...process.actions], pending: [] };
  const memory = borrows
    ? { lender: thread, hasSharedMemory: true }
    : { lender: null, memory: process.memory.fork() };
  const child = { ...process, ...own, ...memory, orphanSignal: 0, startedAt: uptimeOf(kernel) };
  kernel.processes.push(child);
  return child;
}

function clone(thread: Thread, flags: number, stack: number): Result {
  const { kernel } = thread;
  const [, , , parentWord = 0, childWord = 0, threadPointer = 0] = thread.call;
  const has = (flag: number) => (flags & flag) !== 0;
  if (has(CLONE.PIDFD)) return E.INVAL;
  if (has(CLONE.VM) && !has(CLONE.THREAD | CLONE.VFORK))
    refuse('processes that share their memory', E.INVAL);
  const shared = has(CLONE.THREAD) ? SHARED_BY_THREADS : 0;
  refuseFlags('clone', flags, allOf(CLONE) | EXIT_SIGNAL | shared);
  if ((flags & shared) !== shared)
    refuse('a thread with its own descriptors or directory', E.INVAL);
  if (!has(CLONE.THREAD) && (flags & EXIT_SIGNAL) !== SIG.CHLD)
    refuse('a child that ends without SIGCHLD', E.INVAL);
  const borrows = has(CLONE.VM) && !has(CLONE.THREAD);
  if (!borrows) refuseFlags('clone', flags, ~CLONE.VFORK);
  const registers = thread.process.memory.read(thread.registers, THREAD_SIZE);
  const id = ++kernel.lastId;
  const process = has(CLONE.THREAD) ? thread.process : forkProcess(thread, id, borrows);
  const child = addThread(kernel, process, id, thread.blocked);
  setName(child, thread.name);
  process.memory.write(child.registers, registers);
  setRegisters(child, {
    rax: 0,
    ...(stack !== 0 && { rsp: stack }),
    ...(has(CLONE.SETTLS) && { threadPointer }),
  });
  if (!has(CLONE.THREAD)) child.signalStack = thread.signalStack;
  if (has(CLONE.PARENT_SETTID)) give(thread, parentWord, ints(id));
  if (has(CLONE.CHILD_SETTID)) give(child, childWord, ints(id));
  if (has(CLONE.CHILD_CLEARTID)) child.clearOnExit = childWord;
  return borrows ? wait(thread, 'vfork') : id;
}

function readStrings({ process: { memory } }: Thread, list: number): string[] {
  const strings: string[] = [];
  for (let at = list; at !== 0 && memory.readWord(at) !== 0; at += 8)
    strings.push(memory.readString(memory.readWord(at)));
  return strings;
}

function exitGroup({ kernel, process }: Thread, code: number): Result {
  endProcess(kernel, process, (code & 0xff) << 8);
  return WAITS;
}

export const processCalls = {
  clone,
  fork: (thread) => clone(thread, SIG.CHLD, 0),
  vfork: (thread) => clone(thread, CLONE.VM | CLONE.VFORK | SIG.CHLD, 0),
  execve: (thread, name, args, env) =>
    execute(thread, {
      name: thread.process.memory.readString(name),
      args: readStrings(thread, args),
      env: readStrings(thread, env),
    }),
  exit(thread, code) {
    if (threadsOf(thread.kernel, thread.process).length === 1) return exitGroup(thread, code);
    removeThreads(thread.kernel, [thread]);
    give(thread, thread.clearOnExit, ints(0));
    wakeFutex(thread, thread.clearOnExit, 1);
    return WAITS;
  },
  exit_group: exitGroup,

  set_tid_address(thread, address) {
    thread.clearOnExit = address;
    return thread.id;
  },
  arch_prctl(thread, request, threadPointer) {
    if (request === ARCH.GET_FS)
      return give(
        thread,
        threadPointer,
        words(thread.process.memory.readWord(thread.registers + REG.threadPointer)),
      );
    if (request === ARCH.SET_GS) refuse('arch_prctl with ARCH_SET_GS', E.INVAL);
    // The others ask for features that a processor may lack.
    if (request !== ARCH.SET_FS) return E.INVAL;
    setRegisters(thread, { threadPointer });
    return 0;
  },
  getpid: ({ process }) => process.pid,
  gettid: ({ id }) => id,
  getppid: ({ process }) => process.parent?.pid ?? 1,
} satisfies Calls;
