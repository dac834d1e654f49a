/** What is thrown outside of all calls: by a timer or a promise that a user's module has begun. */
import { isInOurs, ModuleMistake } from './terminal/index.ts';

const ours = ['sim', 'protocols', 'invariants', 'node_modules'];

/** The user's mistake if it comes from his code, else the error as it is: ours. */
export function blamed(error: unknown): unknown {
  const call = firstCall(error);
  // We throw nothing but errors.
  const thrown = error instanceof Error ? error : new Error(String(error));
  if (thrown === error && (call === null || isInOurs(call, ours))) return error;
  const advice = 'no handler waits for a timer or a promise: take effects.setTimer, await nothing';
  return new ModuleMistake(thrown, `${thrown.message}: ${advice}`);
}

/** The innermost call in a file, as a stack has it; null: there is none. */
function firstCall(error: unknown): string | null {
  const lines = error instanceof Error ? (error.stack ?? '').split('\n') : [];
  return lines.find((line) => /^ +at .*[\\/]/.test(line) && !line.includes('node:')) ?? null;
}
