/** Which programs run, have exited or are stalled when a run ends. */
import type { World } from '../../engine/index.ts';
import { list, ms, verb } from '../../faults/index.ts';
import { programOn, type ProgramState } from '../cluster/index.ts';

/** A job that ran during the setup has ended without receiving any input. */
export const startsAtOnce = (state: ProgramState | null): boolean =>
  state?.life.version !== 0 || state.isStaggered === true;

/** A client that has made its last call, or a job of the setup. */
export const isRoutineEnd = (state: ProgramState | null): boolean =>
  state?.ended?.code === 0 && (!startsAtOnce(state) || state.reports?.since(0)[0]?.[0] === 'call');

/** `all 5 programs are running`, `setup has exited; redis-1 is down` */
export function finalState({ nodes }: World): string {
  const named = (test: (state: ProgramState | null) => boolean) =>
    nodes.filter((node) => test(programOn(node))).map(({ id }) => id);
  const down = named((state) => state === null);
  const ended = named((state) => state !== null && state.ended !== null && !isRoutineEnd(state));
  const { length } = named((state) => !isRoutineEnd(state));
  const parts = [
    ended.length === 0 ? '' : `${list(ended)} ${verb(ended.length, 'has', 'have')} exited`,
    down.length === 0 ? '' : `${list(down)} ${verb(down.length, 'is', 'are')} down`,
  ].filter((part) => part !== '');
  if (parts.length > 0) return parts.join('; ');
  if (length === 1) return `${named((state) => !isRoutineEnd(state))[0]} is running`;
  return `${length === 2 ? 'both' : `all ${length}`} programs are running`;
}

/** A search can delay a program without injecting a fault, so no other line would show it. */
export function stalls({ nodes, now }: World): string[] {
  return nodes.flatMap(({ id, status, timers }) => {
    const late = [...timers.values()].find(({ armed, deadline }) => armed && deadline < now - 1000);
    if (status !== 'up' || late === undefined) return [];
    return [`${id} is stalled: one of its timers has been due since ${ms(late.deadline)}`];
  });
}
