/**
 * Tells the stepper which calls it may answer alone: those whose result is known, and after which
 * the same thread is sure to go on. It reports them with its next stop, and the driver then handles
 * them like any others. So this saves switches between processes, and changes no run.
 */
import { MICROSECOND, POLL } from './abi.ts';
import { callNumber } from './call-names.ts';
import { blocks, QUICK_POLLS } from './calls/descriptors.ts';
import { Epoll } from './files/epoll.ts';
import { Output } from './files/output.ts';
import { mayPauseAround, pausesAtPrints } from './interruptions/pauses.ts';
import { tracing, type Process, type Thread } from './kernel.ts';
import { TcpSocket } from './net/tcp.ts';

/** These must agree with native/foresight.h. */
const KIND = { FREE_PRINT: 1, STDOUT: 2, STDERR: 4, IDLE_POLL: 8, EMPTY_READ: 16 };
/** Pauses are easier to rule out for a short stretch. */
const [MOST_CALLS, LONGEST] = [6, 100 * MICROSECOND];
const [READ, WRITE] = [callNumber('read'), callNumber('write')];
const EPOLL_PWAIT = callNumber('epoll_pwait');

const isOutput = ({ descriptors }: Process, descriptor: number): boolean =>
  descriptors.get(descriptor)?.file instanceof Output;

function hasIdleEpoll({ descriptors, lastEpoll }: Process): boolean {
  const file = descriptors.get(lastEpoll)?.file;
  return file instanceof Epoll && file.isIdle;
}

/** Event loops read a socket until that fails. */
function hasDrainedSocket({ process, call }: Thread): boolean {
  const file = call[0] === READ && process.descriptors.get((call[1] as number) | 0)?.file;
  return file instanceof TcpSocket && !blocks(file) && file.readiness() === POLL.OUT;
}

/** No other thread and no signal can come between its calls before the kernel's deadline. */
function isUndisturbed(thread: Thread): boolean {
  const { kernel, process } = thread;
  if (kernel.hasChanged || kernel.processes.length > 1) return false;
  for (const other of kernel.threads)
    if (other !== thread && other.waitsFor === null && other.restsUntil <= kernel.now) return false;
  return thread.pending.length + process.pending.length === 0;
}

/** Call it just before the thread runs. `end`: the time at which the step ends in any case. */
export function foresee(
  thread: Thread,
  isInterruptible: boolean,
  callTime: number,
  end: number,
): void {
  // A tracer reads the memory of the program at each call.
  if (tracing.onCall !== null) return;
  const { kernel, process, call } = thread;
  const isTested = kernel.options.isStandIn !== true;
  const until = Math.min(kernel.deadline, end, kernel.now + LONGEST);
  const calls = Math.min(MOST_CALLS, QUICK_POLLS - thread.polls);
  const isCalm = (number: number): boolean =>
    !isInterruptible || !mayPauseAround(kernel, number, until, calls);
  let kinds = 0;
  if (isTested && isOutput(process, 2) && !(isInterruptible && pausesAtPrints(thread)))
    kinds |= KIND.FREE_PRINT;
  if (isUndisturbed(thread)) {
    if (isOutput(process, 1) && isCalm(WRITE)) kinds |= KIND.STDOUT;
    if (!isTested && isOutput(process, 2)) kinds |= KIND.STDERR;
    if (hasIdleEpoll(process) && isCalm(EPOLL_PWAIT)) kinds |= KIND.IDLE_POLL;
    if (hasDrainedSocket(thread) && isCalm(READ)) kinds |= KIND.EMPTY_READ;
  }
  process.memory.foresee(kinds, calls, until, callTime, call[1] as number, process.lastEpoll);
}
