/** Where things lie in a process. The driver chooses every address, so ASLR has no effect. */
import { PAGE, roundUp } from './abi.ts';
import { LimitReached } from './errors.ts';

/** A program may choose addresses from here to `HEAP` itself. */
export const LOWEST = 0x1_0000;
export const [HEAP, HEAP_SIZE] = [0x2000_0000_0000, 0x1_0000_0000];
/** Shared mappings of files lie from here to `HEAP`. The stepper's filter knows both addresses. */
export const FILE_MAPPINGS = 0x1800_0000_0000;
export const MAPPINGS = HEAP + HEAP_SIZE;
export const [STACK_TOP, STACK_SIZE] = [0x4fff_0000_0000, 8 * 1024 * 1024];
export const VDSO = STACK_TOP + PAGE;
/** Everything from here on belongs to the stepper. */
export const STEPPER_BASE = 0x5000_0000_0000;

/** Addresses are given out in order and never again, so `munmap` needs no bookkeeping. */
export function reserve(
  process: { nextMapping: number },
  length: number,
  alignment = PAGE,
): number {
  const address = roundUp(process.nextMapping, alignment);
  process.nextMapping = address + roundUp(length, PAGE);
  if (process.nextMapping < STACK_TOP - 2 * STACK_SIZE) return address;
  throw new LimitReached('has mapped more than 47 TB in all, the limit for a program');
}
