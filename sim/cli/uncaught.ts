/** Classifies uncaught errors, such as those from a real timer or promise in a user's module. */
import { isInOurs, UserModuleError } from './terminal/index.ts';

const ours = ['sim', 'protocols', 'invariants', 'node_modules'];

/**
 * Returns a ModuleMistake if user code threw the error. Otherwise returns it unchanged, as an
 * internal error.
 */
export function classifyUncaught(error: unknown): unknown {
  const call = firstCall(error);
  // Schism throws only Error objects, so any other value comes from user code.
  const thrown = error instanceof Error ? error : new Error(String(error));
  if (thrown === error && (call === null || isInOurs(call, ours))) return error;
  const advice =
    'handlers must be synchronous: use effects.setTimer instead of real timers or await';
  return new UserModuleError(thrown, `${thrown.message}: ${advice}`);
}

/** The innermost stack frame that has a file, or null. */
function firstCall(error: unknown): string | null {
  const lines = error instanceof Error ? (error.stack ?? '').split('\n') : [];
  return lines.find((line) => /^ +at .*[\\/]/.test(line) && !line.includes('node:')) ?? null;
}
