/**
 * Most servers catch a fatal signal, print a report and abort. The crash is then the signal that
 * they caught and the stack at that moment, and not how their handler has ended.
 */
import { SIG } from './abi.ts';
import { CallError } from './errors.ts';
import { Output } from './files/output.ts';
import type { CaughtSignal, Thread } from './kernel.ts';
import { REG } from './stepper.ts';

const FATAL = new Set<number>([SIG.ILL, SIG.TRAP, SIG.ABRT, SIG.BUS, SIG.FPE, SIG.SEGV]);
const PRINTED_LINES = 100;

/** Call it when a thread enters a handler. A signal within another's handler does not count. */
export function noteCaught(thread: Thread, caught: Omit<CaughtSignal, 'printed'>): void {
  if (!FATAL.has(caught.signal) || caughtBy(thread) !== null) return;
  const { kernel, process } = thread;
  const stderr = process.descriptors.get(2)?.file;
  const printed = stderr instanceof Output ? stderr.recent.slice(-PRINTED_LINES) : [];
  thread.caught = { ...caught, printed };
  kernel.world.saidBeforeSignal = kernel.world.said.length;
}

/**
 * The signal whose handler the thread is in. Runtimes use these signals for null checks and probes,
 * and a handler that leaves by `siglongjmp` makes no call that says so. Only its stack shows that.
 */
export function caughtBy(thread: Thread): CaughtSignal | null {
  const { caught, process, registers } = thread;
  // The memory of a stepper that has run ahead cannot be read.
  if (caught === null || process.memory.isAhead) return caught;
  const rsp = process.memory.readWord(registers + REG.rsp);
  if (rsp < caught.lowest || rsp > caught.frame || !hasFrame(thread, caught)) thread.caught = null;
  return thread.caught;
}

function hasFrame({ process }: Thread, { frame, restorer }: CaughtSignal): boolean {
  try {
    return process.memory.readWord(frame) === restorer;
  } catch (error) {
    if (error instanceof CallError) return false;
    throw error;
  }
}
