/** Futexes. */
import { E, ints } from '../abi.ts';
import { fail, notModelled, refuse, refuseFlags } from '../errors.ts';
import { isSameByte } from '../files/mappings.ts';
import { finish, wait, type Calls, type Process, type Result, type Thread } from '../kernel.ts';
import { readDuration, timeUntil } from './time.ts';

/** `FUTEX_LOCK_PI`, `FUTEX_TRYLOCK_PI` and `FUTEX_LOCK_PI2`. */
const PRIORITY_LOCKS = [6, 8, 13];
const [WAIT, WAKE, REQUEUE, CMP_REQUEUE, WAKE_OP] = [0, 1, 3, 4, 5];
const [WAIT_BITSET, WAKE_BITSET] = [9, 10];
const [OPERATION, PRIVATE, CLOCK_REALTIME, ALL_BITS] = [0x7f, 0x80, 0x100, -1];

/** Shared memory is inherited, so it has the same address in both. */
const share = (a: Process, b: Process, address: number) =>
  a.shared.some((part) => part.from <= address && address < part.to && b.shared.includes(part));

/** In the order in which they began to wait. */
function waiters({ kernel, process }: Thread, address: number, bits: number): Thread[] {
  const found = kernel.threads.filter(
    ({ waitsFor, futex, process: owner }) =>
      waitsFor === 'futex' &&
      ((futex.address === address && (owner === process || share(owner, process, address))) ||
        (owner !== process && isSameByte(process, address, owner, futex.address))) &&
      (futex.bits & bits) !== 0,
  );
  return found.length > 1 ? found.sort((a, b) => a.futex.since - b.futex.since) : found;
}

/** Like Linux, it wakes one waiter even if `most` is less. */
export function wakeFutex(thread: Thread, address: number, most: number, bits = ALL_BITS): number {
  const woken = waiters(thread, address, bits).slice(0, Math.max(most, 1));
  for (const waiter of woken) finish(waiter, 0);
  return woken.length;
}

function waitOn(
  thread: Thread,
  address: number,
  value: number,
  bits: number,
  timeout: number,
): Result {
  if (thread.process.memory.readInt(address) !== value) return E.AGAIN;
  const { futex, kernel } = thread;
  futex.address = address;
  futex.bits = bits;
  futex.since = kernel.now;
  return wait(thread, 'futex', timeout, E.TIMEDOUT);
}

function requeue(thread: Thread, from: number, to: number, wakes: number, moves: number): number {
  const woken = wakes === 0 ? 0 : wakeFutex(thread, from, wakes);
  const moved = waiters(thread, from, ALL_BITS).slice(0, moves);
  for (const { futex } of moved) futex.address = to;
  return woken + moved.length;
}

/** Changes the word at `other` as `code` says, and wakes there too if its old value compares. */
function wakeAndChange(thread: Thread, other: number, most: number, code: number): number {
  const old = thread.process.memory.readInt(other);
  const [given, bound] = [(code << 8) >> 20, (code << 20) >> 20];
  const value = code < 0 ? 1 << given : given;
  const next = [value, old + value, old | value, old & ~value, old ^ value][(code >> 28) & 7];
  const holds = [
    old === bound,
    old !== bound,
    old < bound,
    old <= bound,
    old > bound,
    old >= bound,
  ];
  thread.process.memory.write(other, ints(next ?? fail(E.NOSYS)));
  return (holds[(code >> 24) & 15] ?? fail(E.NOSYS)) ? wakeFutex(thread, other, most) : 0;
}

export const futexCalls = {
  futex(thread, address, operation, value) {
    if (thread.waitsFor !== null) return E.TIMEDOUT;
    // Most operations leave these registers unset, so they must not be hashed.
    const { 4: timeout = 0, 5: other = 0, 6: third = 0 } = thread.call;
    refuseFlags('futex', operation, OPERATION | PRIVATE | CLOCK_REALTIME, E.NOSYS);
    const kind = operation & OPERATION;
    if (address % 4 !== 0 || (kind >= WAIT_BITSET && kind <= WAKE_BITSET && (third | 0) === 0))
      return E.INVAL;
    switch (kind) {
      case WAIT:
        return waitOn(thread, address, value | 0, ALL_BITS, readDuration(thread, timeout));
      case WAIT_BITSET: {
        const left = timeUntil(thread, timeout, (operation & CLOCK_REALTIME) !== 0);
        return waitOn(thread, address, value | 0, third | 0, left);
      }
      case WAKE:
      case WAKE_BITSET:
        return wakeFutex(thread, address, value | 0, kind === WAKE ? ALL_BITS : third | 0);
      case WAKE_OP:
        return (
          wakeFutex(thread, address, value | 0) +
          wakeAndChange(thread, other, timeout | 0, third | 0)
        );
      case REQUEUE:
      case CMP_REQUEUE:
        if (kind === CMP_REQUEUE && thread.process.memory.readInt(address) !== (third | 0))
          return E.AGAIN;
        return requeue(thread, address, other, value | 0, timeout >>> 0);
      default:
        // The C library ignores most errors of a lock, and would go on as if it held it.
        if (PRIORITY_LOCKS.includes(kind)) notModelled('a futex with priorities');
        return refuse(`operation ${kind} of the system call futex`, E.NOSYS);
    }
  },
} satisfies Calls;
