/** Tells a deliberate exit, which a supervisor excuses, from a crash. */
import { showsDefect } from '../../../engine/index.ts';
import type { End } from '../../machine/index.ts';
import type { ProgramState } from '../protocol.ts';
import { crashIdentity, isMadeByUser } from './crash-key.ts';

/** `unhandled`: an error that nothing has caught, but that a fault may have caused. */
export type ExitKind = 'defect' | 'unhandled' | 'deliberate';

/** What the runtimes of executables print only for an error that nothing has caught. */
const UNCAUGHT =
  /^(?:panic: |fatal error: |thread '|Traceback \(|Exception in thread |Node\.js v)/m;
const KILLED = 128;

/** The uncaught error that a handler of Node has received in the last tick, on either runtime. */
export function swallowedBy({ life, reporter }: ProgramState): string | undefined {
  return life.lastTick.swallowed ?? reporter?.swallowed;
}

export function exitKindOf(end: End, state: ProgramState, isAfterFault: boolean): ExitKind {
  if (end.code === 0) return 'deliberate';
  const tick = state.life.lastTick;
  const { code, error, summary } = tick.crash ?? end;
  // A handler of uncaught errors may exit, but that makes no defect deliberate.
  const [thrown, handled] = [error, swallowedBy(state)].map((one) => one?.split('\n', 1)[0]);
  // A program may log a handled error in the step in which it exits for another reason.
  const key = error === undefined ? undefined : crashIdentity('', end, tick).key;
  if (showsDefect(summary ?? thrown, handled, key)) return 'defect';
  if (error === undefined) return 'deliberate';
  if (summary !== undefined)
    return code > KILLED || UNCAUGHT.test(error) ? 'unhandled' : 'deliberate';
  // Some programs give up by throwing an error of their own.
  const origin = tick.uncaught?.find(({ isSurvived }) => !isSurvived)?.origin;
  return isAfterFault && origin === 'throw' && isMadeByUser(error) ? 'deliberate' : 'unhandled';
}
