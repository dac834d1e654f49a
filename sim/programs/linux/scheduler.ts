/** Runs the threads of one node. Computing takes no virtual time. */
import { ensure } from '../../engine/index.ts';
import { E, MICROSECOND, MILLISECOND, SIG } from './abi.ts';
import { callName, callNumber } from './call-names.ts';
import { handlers } from './calls/index.ts';
import { endProcess } from './calls/processes.ts';
import { deliverSignal, raiseFault, repeatCall } from './calls/signals.ts';
import { caughtBy } from './crash-handler.ts';
import { stackOf } from './ending.ts';
import { CallError, Refusal, refuse } from './errors.ts';
import { quietEpoll } from './files/epoll.ts';
import { collectStores } from './files/mappings.ts';
import { withoutProject } from './files/places.ts';
import { foresee } from './foresight.ts';
import { isMonitor, wakeMonitors } from './go-monitor.ts';
import { chargeSpin, isPrint, mayBeInterrupted, pausesAtCall } from './interruptions/pauses.ts';
import { pausesAtTrap, prepareTraps, restUntil } from './interruptions/pauses.ts';
import { withoutTraps } from './interruptions/traps.ts';
import { draw, finish, WAITS, type Kernel, type Result, type Thread } from './kernel.ts';
import { limitReached } from './limits.ts';
import { answerRandomDevice } from './random-device.ts';
import { STOP } from './stepper.ts';
import { functionsOnStack } from './symbols.ts';

/** Where a thread is when one of these arrives says nothing. */
const ASKS_TO_END: readonly number[] = [SIG.TERM, SIG.KILL];
/** A call takes a little time, so that a loop that polls comes to an end. */
const CALL_TIME = MICROSECOND;
/** A node that stays busy for this many steps gets slower, down to `SLOWEST_CALL`. */
const [PATIENT_STEPS, SLOWEST_CALL] = [5, 100 * MICROSECOND];
/** A thread that only spins or yields rests, each time twice as long. */
const [FIRST_REST, LONGEST_REST] = [10 * MICROSECOND, 10 * MILLISECOND];
/** Work may read the clock a million times in a row. After that, each rest is a little longer. */
const [TURNS_OF_WORK, REST_PER_TURN] = [500, 2 * MICROSECOND];
/** This many prints in a row take no time. A loop of nothing else must still let others run. */
const FREE_PRINTS = 256;
/** The same for the numbers of `std::random_device`. A Mersenne Twister is seeded with 624. */
const FREE_DRAWS = 4096;
const [READ, SCHED_YIELD] = [callNumber('read'), callNumber('sched_yield')];
/** Larger arguments are not hashed. Addresses change with the length of the program's path. */
const LARGEST_HASHED = 0x10_0000;
/** The registers of unused arguments may hold anything, such as the number of the real core. */
const HASHED_WORDS = new Map(handlers.map((handler, number) => [number, handler?.length]));
/** Waits that end this soon after the start of a step are a part of it, not separate events. */
const HORIZON = 300 * MICROSECOND;
/** After a call, the next thread is drawn anew once in this many times. */
const SWITCH_ODDS = 4;

/**
 * Runs threads until all wait or `slice` nanoseconds have passed. Returns the next step's time.
 */
export function runThreads(kernel: Kernel, slice: number): number {
  const horizon = kernel.now + HORIZON;
  const end = kernel.now + slice;
  // The thread that has run so far, while it is the only one.
  let alone: Thread | null | undefined;
  while (kernel.processes[0]?.status === null) {
    while (kernel.hasChanged || kernel.now >= kernel.deadline) retryWaits(kernel);
    const thread = chooseThread(kernel);
    if (thread !== null && !isMonitor(thread))
      alone = alone === undefined || alone === thread ? thread : null;
    if (thread === null && alone?.call[0] === READ) {
      alone = null;
      wakeMonitors(kernel);
    } else if (thread === null) {
      // The bound is stale if a wait has ended early.
      if (kernel.deadline < Infinity) kernel.deadline = nextDeadline(kernel);
      if (kernel.deadline > horizon) {
        kernel.busySteps = 0;
        return kernel.deadline;
      }
      kernel.now = kernel.deadline;
    } else if (kernel.now >= end) {
      kernel.busySteps++;
      return kernel.now;
    } else advance(thread, end);
  }
  return Infinity;
}

function chooseThread(kernel: Kernel): Thread | null {
  const { running, schedule, threads } = kernel;
  if (running?.waitsFor === null && draw(schedule, SWITCH_ODDS) !== 0) return running;
  let ready = 0;
  kernel.running = null;
  for (const thread of threads) {
    if (thread.waitsFor !== null || thread.restsUntil > kernel.now) continue;
    if (draw(schedule, ++ready) === 0) kernel.running = thread;
  }
  return kernel.running;
}

function nextDeadline({ threads, timers, now }: Kernel): number {
  let next = Infinity;
  for (const { deadline, restsUntil } of threads)
    next = Math.min(next, restsUntil > now ? restsUntil : deadline);
  for (const { expiry } of timers) next = Math.min(next, expiry);
  return next;
}

function retryWaits(kernel: Kernel): void {
  for (const timer of kernel.timers) if (timer.expiry <= kernel.now) timer.expire(kernel);
  kernel.network.settle();
  const { hasChanged } = kernel;
  kernel.hasChanged = false;
  for (const thread of kernel.threads) {
    if (kernel.now >= thread.deadline || (hasChanged && thread.waitsFor === 'change'))
      makeCall(thread);
  }
  kernel.deadline = nextDeadline(kernel);
}

/** Runs a thread as far as its next call. */
function advance(thread: Thread, end: number): void {
  const { kernel, process, call } = thread;
  if (kernel.processes.length > 1) collectStores(kernel, process);
  const isInterruptible = mayBeInterrupted(thread);
  const { paused } = thread;
  thread.paused = undefined;
  if (isInterruptible) prepareTraps(thread);
  if (isInterruptible && paused === undefined && pausesAtCall(thread, 'after')) {
    thread.paused = 'after';
    return;
  }
  const fatal = deliverSignal(thread);
  if (fatal !== null) {
    kernel.fatalStack = ASKS_TO_END.includes(fatal) ? [] : stackOf(thread);
    return endProcess(kernel, process, fatal);
  }
  const slowness = Math.min(
    Math.max(kernel.busySteps - PATIENT_STEPS, 1) * CALL_TIME,
    SLOWEST_CALL,
  );
  const before = call[0];
  const startedAt = kernel.now;
  if (!process.memory.isAhead) foresee(thread, isInterruptible, slowness, end);
  kernel.now = process.memory.run(thread.slot, kernel, call, quietEpoll(process));
  const isPaused = passFreeStops(thread, isInterruptible, paused === 'before');
  kernel.now += slowness;
  ensure(kernel.now >= startedAt, 'the clock of a kernel never goes back while a thread runs');
  if (isPaused) return;
  const what = call[0] as number;
  if (what !== before) thread.polls = 0;
  hashCall(thread);
  if (what === SCHED_YIELD || what === STOP.SPINNING || what === STOP.GAVE_WAY) rest(thread);
  if (what >= 0) makeCall(thread);
  else handleStop(thread);
}

/** The thread has stopped without a call. */
function handleStop(thread: Thread): void {
  const { process, call } = thread;
  const [what = 0, code = 0, address = 0, instruction = 0] = call;
  if (what === STOP.OUT_OF_MEMORY) limitReached('memory');
  else if (what === STOP.STUCK) {
    const names = functionsOnStack(thread);
    const place =
      names.length === 0
        ? `is at 0x${instruction.toString(16)}`
        : `has on its stack: ${names.join(', ')}`;
    limitReached(
      'computing',
      ': is there an infinite loop? If the loop waits for another thread, add a yield or a sleep ' +
        'to it, because Schism runs no other thread meanwhile. ' +
        `Thread ${thread.id} of ${withoutProject(process.executable)} ${place}`,
    );
  } else if (what > STOP.GAVE_WAY && !answerRandomDevice(thread))
    raiseFault(thread, -what, code, address);
}

/**
 * Continues past the stops that take no time and no draw, so that a print or a trap without a pause
 * does not move the run. Returns whether the thread has been interrupted.
 */
function passFreeStops(thread: Thread, isInterruptible: boolean, isRepeat: boolean): boolean {
  const { kernel, process, call } = thread;
  let draws = 0;
  for (let prints = 0; ; kernel.now = process.memory.continue(call)) {
    if (draws < FREE_DRAWS && answerRandomDevice(thread)) {
      draws++;
      continue;
    }
    if (kernel.options.isStandIn === true) return false;
    const mayPause = isInterruptible && (!isRepeat || prints > 0);
    if (call[0] === STOP.CHANGES_CODE) withoutTraps(kernel, process, 'self-modifying');
    else if (call[0] === STOP.TRAPPED) {
      if (pausesAtTrap(thread)) return true;
    } else if (mayPause && pausesAtCall(thread, 'before')) {
      thread.paused = 'before';
      repeatCall(thread);
      return true;
    } else if (isPrint(thread) && prints++ < FREE_PRINTS) makeCall(thread);
    else return false;
  }
}

/** Others may run, and time may pass without more work for the host. */
function rest(thread: Thread): void {
  const { kernel, call } = thread;
  const { now, pauses, options } = kernel;
  // To find out that a thread spins takes the host long, so that starts with the longest rest.
  let length = LONGEST_REST;
  if (call[0] === STOP.SPINNING) wakeMonitors(kernel);
  else if (call[0] === STOP.GAVE_WAY && options.isStandIn !== true)
    length = Math.max(thread.polls++ - TURNS_OF_WORK, 0) * REST_PER_TURN;
  else length = FIRST_REST << Math.min(thread.polls++ / 2, 16);
  // It may be waiting for a thread that is interrupted, and must not prolong that pause.
  const isInPause = pauses.lastEnd > now;
  if (isInPause && call[0] === STOP.SPINNING) chargeSpin(kernel);
  const most = isInPause ? pauses.lastEnd - now + FIRST_REST : LONGEST_REST;
  restUntil(thread, now + Math.min(length, most));
}

function hashCall({ kernel, id, call }: Thread): void {
  const number = call[0] as number;
  const count = HASHED_WORDS.get(number) ?? 1;
  let hash = kernel.callsHash ^ id ^ Math.imul(kernel.now | 0, 0x9e37_79b1);
  for (let i = 0; i < count; i++) {
    const value = call[i] as number;
    hash = Math.imul(hash ^ (value > LARGEST_HASHED ? 0 : value), 0x0100_0193) ^ (hash >>> 15);
  }
  kernel.callsHash = hash;
  kernel.calls++;
  kernel.callLog?.push(number, hash);
}

function makeCall(thread: Thread): void {
  const call = thread.call as [number, number, number, number, number, number, number];
  let result: Result;
  // A handler's return is a call from above its frame, so this forgets a survived signal.
  caughtBy(thread);
  try {
    const handler = handlers[call[0]];
    if (handler === undefined) refuse(`the system call ${callName(call[0])}`, E.NOSYS);
    result = handler(thread, call[1], call[2], call[3], call[4], call[5], call[6]);
  } catch (error) {
    if (!(error instanceof CallError)) throw error;
    if (error instanceof Refusal) thread.kernel.refusals.add(error.what);
    result = error.result;
  }
  if (result !== WAITS) finish(thread, result);
}
