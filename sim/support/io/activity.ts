/** What the process is busy with. Any layer can say so; ./progress.ts shows it as progress. */

/** `isBlocking`: the work may keep this thread from its event loop for seconds. */
type Listener = (text: string, isBlocking: boolean) => void;

let listener: Listener | null = null;
const open: { text: string }[] = [];

/** The listener gets the innermost activity whenever it changes, or '' if there is none. */
export function onActivity(next: Listener | null): void {
  listener = next;
}

export const isActivityShown = (): boolean => listener !== null;

export class Activity {
  text = '';

  show(text: string): void {
    this.text = text;
    if (!open.includes(this)) open.push(this);
    listener?.(open.at(-1)?.text ?? '', false);
  }

  clear(): void {
    if (!open.includes(this)) return;
    open.splice(open.indexOf(this), 1);
    listener?.(open.at(-1)?.text ?? '', false);
  }
}

/** Announces work that may block this thread for seconds, within the current activity. */
export function expectBlocking(): void {
  listener?.(open.at(-1)?.text ?? '', true);
}

/** Shows `text` until `work` returns or, if it returns a promise, until that settles. */
export function during<Result>(text: string, work: () => Result): Result {
  const activity = new Activity();
  activity.show(text);
  let result: Result | undefined;
  try {
    result = work();
    return result instanceof Promise ? (result.finally(() => activity.clear()) as Result) : result;
  } finally {
    if (!(result instanceof Promise)) activity.clear();
  }
}
