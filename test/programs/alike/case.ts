/**
 * A small program that prints what it observes. The output must be equal in Node and the
 * simulation.
 */
export type Say = (...given: unknown[]) => void;
export type Cases = Readonly<Record<string, (say: Say) => Promise<unknown> | void>>;

/** Resolves when the event is emitted. Unlike `events.once`, it ignores `error` events. */
export const nextEvent = (
  emitter: { once(name: string, call: (value?: unknown) => void): unknown },
  name: string,
): Promise<unknown> => new Promise((resolve) => emitter.once(name, resolve));

export const pause = (ms: number): Promise<void> => new Promise((done) => setTimeout(done, ms));

/** Prints what `work` returns or throws. */
export function sayResult(say: Say, work: () => unknown): void {
  try {
    say(work());
  } catch (error) {
    const { name, code, message } = error as Error & { code?: string };
    say(name, code, message.split('\n')[0], error instanceof Error, error instanceof TypeError);
  }
}
