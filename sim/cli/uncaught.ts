/** Classifies uncaught errors, such as those from a real timer or promise in a user's module. */
import { framesIn, inSource, isInOurs } from '../support/package/index.ts';
import { UserModuleError } from './terminal/index.ts';

const ours = ['sim/', 'protocols/', 'invariants/', 'node_modules/'];

/**
 * Returns a ModuleMistake if user code threw the error. Otherwise returns it unchanged, as an
 * internal error.
 */
export function classifyUncaught(error: unknown): unknown {
  const [call] = framesIn(error instanceof Error ? (error.stack ?? '') : '').map(inSource);
  // Schism throws only Error objects, so any other value comes from user code.
  const thrown = error instanceof Error ? error : new Error(String(error));
  if (thrown === error && (call === undefined || isInOurs(call, ours))) return error;
  const advice =
    'handlers must be synchronous: use effects.setTimer instead of real timers or await';
  return new UserModuleError(thrown, `${thrown.message}: ${advice}`);
}
