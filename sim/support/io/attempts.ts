/** Collects usage errors, so that all of them can be reported at once. */
import { UsageError } from './exit.ts';

/** Returns a wrapper that runs `read`. On a usage error it adds to `problems` and returns null. */
export function attempts(problems: string[]): <T>(read: () => T) => T | null {
  return (read) => {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      problems.push(error.message);
      return null;
    }
  };
}
