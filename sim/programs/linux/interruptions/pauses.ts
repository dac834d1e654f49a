/**
 * The behaviour `interruptions`: a thread loses its processor for a moment, at a trap or at a
 * system call. Other threads run meanwhile, and inputs arrive. An occurrence is a site.
 */
import { finish as finishHash, mix } from '../../../engine/index.ts';
import { EVERY_VISIT } from '../../machine/index.ts';
import { MICROSECOND, MILLISECOND } from '../abi.ts';
import { callName, callNumber } from '../call-names.ts';
import { CallError } from '../errors.ts';
import { hostBytes, hostEntry } from '../files/host.ts';
import { Output } from '../files/output.ts';
import { threadsOf, type Kernel, type Thread } from '../kernel.ts';
import { siteId } from './sites.ts';
import { rememberSite } from './source-lines.ts';
import { isAllowed, isAlways, setTraps, siteAt, stopsAllThreads } from './traps.ts';

const [SHORTEST, LONGEST] = [100 * MICROSECOND, 2 * MILLISECOND];
/** After a pause of all threads, the first runs alone for this long, to leave its site. */
const HEAD_START = 100 * MICROSECOND;
/** In any span of time, a node's pauses add up to at most `BURST` and a tenth of the span. */
const [BURST, TIME_PER_PAUSED] = [8 * MILLISECOND, 10];
/** A pause costs the host about as much as ten calls, so a node earns its pauses with calls. */
const [CALLS_PER_PAUSE, MOST_OWED] = [50, 16];
/** As for traps: a site is active in some periods, and a draw depends on the time. */
const [PERIOD, MOMENT, ACTIVE_ODDS, PAUSE_ODDS] = [1 << 26, 1 << 22, 3, 3];

const numbers = (names: string) => new Set(names.split(' ').map(callNumber));
const WAITS_FOR_INPUT = numbers('epoll_wait epoll_pwait poll ppoll select pselect6');
const HAS_EFFECT = numbers(
  'write writev pwrite64 sendto sendmsg openat close rename renameat unlink unlinkat ftruncate',
);
const HAS_RESULT = numbers('read readv pread64 recvfrom recvmsg accept4 newfstatat statx clone');
const [PRINTS, READ, WRITE] = [numbers('write writev'), callNumber('read'), callNumber('write')];
const FUTEX = callNumber('futex');
/** The handlers of JavaScript share one thread. */
const JAVASCRIPT = /\/(?:node|nodejs|deno|bun)$/;
const runtimes = new WeakMap<object, boolean>();

/** A user's executable may be named `node` too. A runtime has Node-API, or links to it. */
function runsJavaScript(path: string): boolean {
  const entry = JAVASCRIPT.test(path) ? hostEntry(path) : null;
  if (entry === null) return false;
  if (!runtimes.has(entry)) {
    const file = hostBytes(path);
    const bytes = file.read(0, file.size);
    runtimes.set(entry, bytes.includes('napi_create_') || bytes.includes('libnode.so'));
  }
  return runtimes.get(entry) === true;
}

/** A process that has traps has been asked about before, which saves a look at its file. */
export const mayBeInterrupted = ({ kernel: { options }, process }: Thread): boolean =>
  options.isStandIn !== true &&
  options.harsh?.interruptions !== undefined &&
  (process.hasTraps === true || !runsJavaScript(process.image ?? ''));

export const isPrint = ({ call, process }: Thread): boolean =>
  ((call[1] as number) | 0) === 2 &&
  PRINTS.has(call[0] as number) &&
  process.descriptors.get(2)?.file instanceof Output;

/** Traps are of no use before a process has a second thread. */
export function prepareTraps({ kernel, process }: Thread): void {
  if (process.hasTraps === undefined && threadsOf(kernel, process).length > 1)
    setTraps(kernel, process);
}

/** The stepper has drawn a pause. Returns whether the thread takes it. */
export function pausesAtTrap(thread: Thread): boolean {
  const { kernel, process, call } = thread;
  const site = siteAt(process, call[1] as number);
  if (!pause(thread, site.id, call[2] as number, `${site.operation}, in ${site.inFunction}`))
    return false;
  rememberSite(kernel.options.id, process.image as string, site);
  return true;
}

/** Returns whether the thread pauses on this side of its last call. */
export function pausesAtCall(thread: Thread, side: 'before' | 'after'): boolean {
  const { options, now, pauses } = thread.kernel;
  const site = siteOfCall(thread, side);
  if (site === null) return false;
  const { id, where } = site;
  const seed = mix(options.seed, id);
  const always = isAlways(thread.kernel, id);
  if (!always && !isActive(thread.kernel, id, now)) return false;
  const moment = Math.floor(now / MOMENT);
  if (moment !== pauses.moment) pauses.visits.clear();
  const visit = (pauses.visits.get(id) ?? 0) + 1;
  pauses.moment = moment;
  pauses.visits.set(id, visit);
  const drawn = finishHash(mix(mix(seed, moment), visit)) >>> 0;
  return (always || drawn % PAUSE_ODDS === 0) && pause(thread, id, drawn, where);
}

function isActive(kernel: Kernel, id: number, time: number): boolean {
  const drawn = finishHash(mix(mix(kernel.options.seed, id), Math.floor(time / PERIOD))) >>> 0;
  return drawn % ACTIVE_ODDS === 0 && isAllowed(kernel, id);
}

/** False if no such call pauses among the next `calls`, up to a time less than a period away. */
export function mayPauseAround(
  kernel: Kernel,
  number: number,
  until: number,
  calls: number,
): boolean {
  const mayPause = ({ id }: CallSite): boolean =>
    isAlways(kernel, id) ||
    ((isActive(kernel, id, kernel.now) || isActive(kernel, id, until)) &&
      isEarned(kernel, id, until, kernel.calls + calls));
  return (
    mayPause(siteBeside(number, 'after')) ||
    (HAS_EFFECT.has(number) && mayPause(siteBeside(number, 'before')))
  );
}

/** Traps cover what lies around prints and locks. */
export const pausesAtPrints = ({ kernel, process }: Thread): boolean =>
  kernel.threads.length !== 1 && process.hasTraps !== true;

interface CallSite {
  readonly id: number;
  readonly where: string;
}

const siteNamed = (where: string): CallSite => ({ id: siteId(where), where });
/** By the number of the call. */
const callSites = { before: [] as CallSite[], after: [] as CallSite[] };
const siteBeside = (number: number, side: 'before' | 'after'): CallSite =>
  (callSites[side][number] ??= siteNamed(`${side} the system call ${callName(number)}`));

function siteOfCall(thread: Thread, side: 'before' | 'after'): CallSite | null {
  const { kernel, call } = thread;
  const number = call[0] as number;
  const isAlone = kernel.threads.length === 1;
  const needsMore = pausesAtPrints(thread);
  if (isPrint(thread)) return needsMore && side === 'before' ? siteOfPrint(thread) : null;
  const isInput = WAITS_FOR_INPUT.has(number) || (number === READ && call[1] === 0);
  const isSite =
    (!isAlone && HAS_EFFECT.has(number)) ||
    (side === 'after' &&
      (isInput || (!isAlone && HAS_RESULT.has(number)) || (needsMore && number === FUTEX)));
  return isSite ? siteBeside(number, side) : null;
}

/** By its first word, so that a print which is added later is not among the sites of a failure. */
function siteOfPrint({ process: { memory }, call }: Thread): CallSite | null {
  const [number, , at = 0, length = 0] = call;
  try {
    const [from, size] =
      number === WRITE ? [at, length] : [memory.readWord(at), memory.readWord(at + 8)];
    const word = /[a-z]{2,}/i.exec(memory.read(from, Math.min(size, 80)).toString('latin1'));
    return word && siteNamed(`before it prints "${word[0]}"`);
  } catch (error) {
    if (error instanceof CallError) return null;
    throw error;
  }
}

/** Whether the budget allows a pause at this time and count of calls. */
function isEarned(kernel: Kernel, id: number, now: number, calls: number): boolean {
  const { paidAt, paidAtCall, taken } = kernel.pauses;
  const owedTime = (paidAt - now) / TIME_PER_PAUSED / (BURST - LONGEST);
  if (isAlways(kernel, id)) return owedTime <= 1;
  const owed = Math.max(owedTime, (paidAtCall - calls) / CALLS_PER_PAUSE / MOST_OWED);
  // Sites that have had many pauses leave some for those that are rarely reached.
  return owed <= 1 / (1 + (taken.get(id) ?? 0) / 8);
}

/** A pause that is refused changes nothing, so a run with only the reported sites is the same. */
function pause(thread: Thread, id: number, drawn: number, where: string): boolean {
  const { kernel } = thread;
  const { pauses, now, calls } = kernel;
  const length = SHORTEST + (drawn % (LONGEST - SHORTEST));
  const always = isAlways(kernel, id);
  const taken = always ? 0 : (pauses.taken.get(id) ?? 0);
  if (!isEarned(kernel, id, now, calls)) return false;
  pauses.paidAt = Math.max(pauses.paidAt, now) + length * TIME_PER_PAUSED;
  pauses.paidAtCall = Math.max(pauses.paidAtCall, calls) + CALLS_PER_PAUSE;
  pauses.taken.set(id, taken + 1);
  pauses.lastEnd = Math.max(pauses.lastEnd, now + length);
  const isWhole = stopsAllThreads(kernel);
  if (isWhole) holdOthers(thread, now + length + HEAD_START);
  restUntil(thread, now + length);
  const text = `${isWhole ? 'all threads are delayed' : 'a thread is interrupted'} ${where}`;
  kernel.world.reportHarsh({
    behaviour: 'interruptions',
    nth: always ? id + EVERY_VISIT : id,
    text,
    forUs: Math.floor(length / MICROSECOND),
  });
  return true;
}

function holdOthers(thread: Thread, time: number): void {
  const { threads, pauses } = thread.kernel;
  pauses.lastEnd = Math.max(pauses.lastEnd, time);
  for (const other of threads)
    if (other !== thread) restUntil(other, Math.max(other.restsUntil, time));
}

export function restUntil(thread: Thread, time: number): void {
  const { kernel } = thread;
  thread.restsUntil = time;
  kernel.deadline = Math.min(kernel.deadline, time);
  kernel.running = null;
}

/** To find out that a thread spins for a paused one takes the host as long as many calls. */
export function chargeSpin({ pauses }: Kernel): void {
  pauses.paidAtCall += 2 * MOST_OWED * CALLS_PER_PAUSE;
}
