/** Waiting for children, and groups and sessions of processes. */
import { allOf, E, ints, SIG, USER } from '../abi.ts';
import { callName } from '../call-names.ts';
import { fail } from '../errors.ts';
import { expectFlags } from '../files/open-file.ts';
import { finish, give, threadsOf, wait, WAITS } from '../kernel.ts';
import type { Calls, Handler, Kernel, PendingSignal, Process, Result, Thread } from '../kernel.ts';
import { IGNORE, infoOf, raiseInProcess, SA } from './signals.ts';

/** No process ever stops, so the options that ask for stopped or continued ones find none. */
const W = { NOHANG: 1, STOPPED: 2, EXITED: 4, CONTINUED: 8, NOWAIT: 0x100_0000, THREADS: 7 << 29 };
/** `__WCLONE` without `__WALL` asks for children that send no SIGCHLD, and there are none. */
const wantsClones = (options: number) => options >>> 30 === 2;
const [P_ALL, P_PID, P_PGID, CLD_EXITED, CLD_KILLED, USAGE_SIZE] = [0, 1, 2, 1, 2, 144];

function endSignal({ pid, status }: Process): PendingSignal {
  const given = status ?? 0;
  const [code, value] = given % 256 === 0 ? [CLD_EXITED, given >> 8] : [CLD_KILLED, given];
  return { signal: SIG.CHLD, code, details: ints(pid, USER, value) };
}

function reap(kernel: Kernel, child: Process): void {
  kernel.processes = kernel.processes.filter((one) => one !== child);
}

export function tellParent(kernel: Kernel, child: Process): void {
  if (child.parent === null) return;
  const { handler, flags = 0 } = child.parent.actions[SIG.CHLD] ?? {};
  if (handler === IGNORE || (flags & SA.NOCLDWAIT) !== 0) reap(kernel, child);
  // A parent that waits for this child gets its result, and not `EINTR`.
  for (const thread of threadsOf(kernel, child.parent)) {
    const [number = 0, a = 0, b = 0, c = 0, d = 0, e = 0, f = 0] = thread.call;
    const name = callName(number);
    if (thread.waitsFor !== 'change' || (name !== 'wait4' && name !== 'waitid')) continue;
    const handler: Handler = childCalls[name];
    const result = handler(thread, a, b, c, d, e, f);
    if (result !== WAITS) finish(thread, result);
  }
  raiseInProcess(kernel, child.parent, endSignal(child));
}

/** `pid` as for `wait4`. `report` gets the child that has ended, or null with `WNOHANG`. */
function waitFor(
  thread: Thread,
  pid: number,
  options: number,
  report: (child: Process | null) => number,
): Result {
  const { kernel, process } = thread;
  const children = kernel.processes.filter(
    (one) =>
      one.parent === process &&
      (pid > 0 ? one.pid === pid : pid === -1 || one.group === (-pid || process.group)),
  );
  if (children.length === 0 || wantsClones(options)) return E.CHILD;
  const ended = children.find((one) => one.status !== null && (options & W.EXITED) !== 0);
  if (ended === undefined)
    return (options & W.NOHANG) === 0 ? wait(thread, 'change') : report(null);
  if ((options & W.NOWAIT) === 0) reap(kernel, ended);
  return report(ended);
}

export const processOf = ({ kernel, process }: Thread, pid: number): Process =>
  (pid | 0) === 0
    ? process
    : (kernel.processes.find((one) => one.pid === (pid | 0)) ??
      kernel.threads.find(({ id }) => id === (pid | 0))?.process ??
      fail(E.SRCH));

export const childCalls = {
  wait4(thread, pid, status, options, usage): Result {
    expectFlags(options, W.NOHANG | W.STOPPED | W.CONTINUED | W.THREADS);
    return waitFor(thread, pid | 0, options | W.EXITED, (child) => {
      if (child === null) return 0;
      give(thread, usage, Buffer.alloc(USAGE_SIZE));
      return give(thread, status, ints(child.status ?? 0), child.pid);
    });
  },
  waitid(thread, kind, id, info, options, usage): Result {
    expectFlags(options, allOf(W));
    if ((options & (W.EXITED | W.STOPPED | W.CONTINUED)) === 0) return E.INVAL;
    // Before Linux 5.4 there was no P_PIDFD.
    const pid = { [P_ALL]: -1, [P_PID]: id | 0, [P_PGID]: -(id | 0) }[kind | 0] ?? fail(E.INVAL);
    return waitFor(thread, pid, options, (child) => {
      give(thread, usage, Buffer.alloc(USAGE_SIZE));
      return give(thread, info, child === null ? Buffer.alloc(28) : infoOf(endSignal(child)));
    });
  },
  getpgrp: ({ process }) => process.group,
  getpgid: (thread, pid) => processOf(thread, pid).group,
  getsid: (thread, pid) => processOf(thread, pid).session,
  setpgid(thread, pid, given) {
    const target = processOf(thread, pid);
    const group = given | 0 || target.pid;
    if (group < 0) return E.INVAL;
    if (target !== thread.process && target.parent !== thread.process) return E.SRCH;
    const exists = thread.kernel.processes.some(
      (one) => one.group === group && one.session === target.session,
    );
    if (target.session === target.pid || !(exists || group === target.pid)) return E.PERM;
    target.group = group;
    return 0;
  },
  setsid({ kernel, process }) {
    if (kernel.processes.some(({ group }) => group === process.pid)) return E.PERM;
    process.group = process.session = process.pid;
    return process.pid;
  },
} satisfies Calls;
