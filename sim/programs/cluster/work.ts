/** The usual cost of a step of a program, in the unit of `sim/engine/work.ts`. */
import type { Input, Outputs, Process } from '../machine/index.ts';

const NODE = { start: 300, step: 9 };
/** A start creates a process, or restores a snapshot. */
const LINUX = { start: 2000, step: 20 };
const SYSTEM_CALL = 4;
/** A database logs each statement and its result. */
const SQL = 20;

/** A cached step costs the same, because the cache depends on the thread and on earlier runs. */
export function workOfStep(life: Process, input: Input, { systemCalls, logs }: Outputs): number {
  const { start, step } = life.hostFacts === undefined ? NODE : LINUX;
  const own = input.kind === 'start' ? start : step;
  return own + SYSTEM_CALL * systemCalls + SQL * logs.length;
}
