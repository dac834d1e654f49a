/** Tells a deliberate exit, which a supervisor excuses, from a crash. */
import { showsDefect } from '../../../engine/index.ts';
import type { End } from '../../machine/index.ts';
import type { ProgramState } from '../protocol.ts';
import { hasReport } from '../reports/scan.ts';
import { crashIdentity, isMadeByUser } from './crash-key.ts';
import { errorPrintedLast } from './exception-lines.ts';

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

/** The error that a Node.js program has printed last, in the tick in which it has exited. */
export function loggedAtExit({ ended, life }: ProgramState): string | undefined {
  if (ended === null || ended.error !== undefined) return undefined;
  return errorPrintedLast(life.lastTick.said.filter((text) => !hasReport(text)));
}

export function exitKindOf(end: End, state: ProgramState, isAfterFault: boolean): ExitKind {
  if (end.code === 0) return 'deliberate';
  const tick = state.life.lastTick;
  const { code, error, summary } = tick.crash ?? end;
  // A handler of uncaught errors may exit, but that makes no defect deliberate.
  const [thrown, handled] = [error, swallowedBy(state)].map((one) => one?.split('\n', 1)[0]);
  // Only the last error counts: it may log a handled one, and then exit because of another.
  const key = error === undefined ? undefined : crashIdentity('', end, tick).key;
  if (showsDefect(summary ?? thrown, handled, key, loggedAtExit(state))) return 'defect';
  if (error === undefined) return 'deliberate';
  if (summary !== undefined)
    return code > KILLED || UNCAUGHT.test(error) ? 'unhandled' : 'deliberate';
  // Some programs give up by throwing an error of their own.
  const origin = tick.uncaught?.find(({ isSurvived }) => !isSurvived)?.origin;
  return isAfterFault && origin === 'throw' && isMadeByUser(error) ? 'deliberate' : 'unhandled';
}
