/**
 * Keeps the driver and its steppers on one core. They take turns, and waking a process on another
 * core takes longer than most calls. Node cannot set an affinity, so a stepper does it.
 */
import { readlinkSync } from 'node:fs';
import { realMs } from '../../support/io/index.ts';
import { callNumber } from './call-names.ts';
import type { Stepper } from './stepper.ts';

const [GETCPU, GET_AFFINITY, SET_AFFINITY] = [
  callNumber('getcpu'),
  callNumber('sched_getaffinity'),
  callNumber('sched_setaffinity'),
];
const MASK_SIZE = 128;
/** The host may move us to a freer core this often. In real milliseconds. */
const LEASE_MS = 500;

let lease: { readonly core: number; readonly until: number; readonly release: () => void } | null =
  null;

function maskOf(core: number): Buffer {
  const mask = Buffer.alloc(MASK_SIZE);
  mask[core >> 3] = 1 << (core & 7);
  return mask;
}

function setAffinity(stepper: Stepper, thread: number, mask: Buffer): void {
  stepper.write(stepper.layout.scratch, mask);
  stepper.call(SET_AFFINITY, thread, MASK_SIZE, stepper.layout.scratch);
}

function release(): void {
  lease?.release();
  lease = null;
}

function acquire(empty: Stepper): NonNullable<typeof lease> {
  const { scratch } = empty.layout;
  const driver = Number(readlinkSync('/proc/thread-self').split('/').at(-1));
  const size = empty.call(GET_AFFINITY, driver, MASK_SIZE, scratch);
  if (size < 0) return { core: -1, until: Infinity, release() {} };
  const allowed = Buffer.concat([empty.read(scratch, size)], MASK_SIZE);
  // The empty stepper is not bound, so the host has just woken it on a core that suits.
  empty.call(GETCPU, scratch);
  const core = empty.readInt(scratch);
  setAffinity(empty, driver, maskOf(core));
  // Threads and processes that the caller starts later must not inherit the affinity.
  queueMicrotask(release);
  return {
    core,
    until: realMs() + LEASE_MS,
    release: () => setAffinity(empty, driver, allowed),
  };
}

/** Call it before the steppers run. The driver stays bound until its event loop continues. */
export function shareCore(
  empty: Stepper,
  processes: readonly { memory: Stepper; status: number | null }[],
): void {
  if (lease !== null && realMs() > lease.until) release();
  const { core } = (lease ??= acquire(empty));
  for (const { memory, status } of processes) {
    if (status !== null || memory.core === core) continue;
    memory.core = core;
    if (core >= 0) setAffinity(memory, 0, maskOf(core));
  }
}
