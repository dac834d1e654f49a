/** `program`: the options of a program, with the type of the state that it observes. */
import type { ProgramOptions } from './options.ts';

/** The result of `program`: its options, and the type of the state that it observes. */
export type Program<State> = ProgramOptions & {
  /** Carries the type to the rules. It never has a value. */
  readonly '~state'?: State;
};

/**
 * The same as `{ run, ...options }`. Rules get `State` as the type of what the program passes to
 * `observe`: `program<{ got: number[] }>('./reader.ts', { count: 2 })`.
 */
export function program<State extends object = Record<string, unknown>>(
  run: string,
  options: Omit<ProgramOptions, 'run'> = {},
): Program<State> {
  return { run, ...options };
}
