/** The usual cost of a step of a program, in the unit of `sim/engine/work.ts`. */
import type { Input, Outputs, Process } from '../machine/index.ts';

const NODE = { start: 300, step: 9 };
/** A start creates a process, or restores a snapshot. */
const LINUX = { start: 2000, step: 20 };
/** Between the calls of a start, a process maps its files and compiles its code. */
const SYSTEM_CALL = { start: 10, step: 4 };
/** A database logs each statement and its result. */
const SQL = 20;

/** A cached step costs the same, because the cache depends on the thread and on earlier runs. */
export function workOfStep(life: Process, input: Input, { systemCalls, logs }: Outputs): number {
  const kind = input.kind === 'start' ? 'start' : 'step';
  const own = (life.hostFacts === undefined ? NODE : LINUX)[kind];
  const sqlLogs = logs.reduce((sum, { event }) => sum + (event === 'machine' ? 0 : 1), 0);
  return own + SYSTEM_CALL[kind] * systemCalls + SQL * sqlLogs;
}
