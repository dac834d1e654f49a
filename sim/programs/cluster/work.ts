/** The usual cost of a step of a program, in the unit of `sim/engine/work.ts`. */
import type { Input, Outputs, Process } from '../machine/index.ts';

const NODE = { start: 300, step: 9, write: 0 };
/** A step makes a few system calls to wake up and to wait again, and more for each write. */
const LINUX = { start: 2000, step: 40, write: 20 };
/** A database logs each statement and its result. */
const SQL = 20;

/** A cached step costs the same, because the cache depends on the thread and on earlier runs. */
export function workOfStep(life: Process, input: Input, { acts, said, logs }: Outputs): number {
  const { start, step, write } = life.hostFacts === undefined ? NODE : LINUX;
  const own = input.kind === 'start' ? start : step;
  return own + write * (acts.length + said.length) + SQL * logs.length;
}
