/** A check is synchronous and can take long, so a command gets the chance to see its signals. */

let listener: (() => void) | null = null;

/** The listener may end the process. It cannot change the result of a check. */
export function whileChecking(given: () => void): void {
  listener = given;
}

/** What a checker polls if its caller has set no limit. */
export function alwaysContinue(): boolean {
  listener?.();
  return true;
}
