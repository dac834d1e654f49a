/**
 * Lets a program expose its state and operations to the rules of a simulation. In production these
 * functions have no effect.
 */
import type { Door, Input } from './door.ts';

export type { Input };

/** As in `door.ts`. Programs get this module alone, so it imports no value. */
const DOOR = Symbol.for('schism.program');

const door = (): Door | undefined => (globalThis as { [DOOR]?: Door })[DOOR];

/** Whether this program runs in a simulation. */
export const isSimulated = (): boolean => door() !== undefined;

/** Exposes state to rules. Each field keeps its value until a later call sets it again. */
export function observe(view: object): void {
  door()?.observe(view);
}

/**
 * The true milliseconds since the run began, which rules get as `nowMs`. All programs read the same
 * clock, and no fault moves it. Outside a simulation, it is `Date.now()`.
 */
export function nowMs(): number {
  return door()?.nowMs?.() ?? Date.now();
}

/** An adapter or an `operation` throws this if its request has had no effect, and never will. */
export class NoEffect extends Error {
  override readonly name = 'NoEffect';

  /** Refusals are frequent, and each frame of a stack costs as much as the refusal. */
  constructor(...given: ConstructorParameters<ErrorConstructor>) {
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = Math.min(stackTraceLimit, 1);
    super(...given);
    Error.stackTraceLimit = stackTraceLimit;
  }
}

/**
 * Lets a shrink remove a request of a load: `if (!isRemoved(id)) send()`. The id must stay the same
 * when other requests are removed, and the rules must hold without any of them.
 */
export function isRemoved(id: string | number): boolean {
  return door()?.isRemoved?.(String(id)) ?? false;
}

type Call<Result> = () => Result | Promise<Result>;

/**
 * Runs `call` and records the request and its result for a history checker. Use the checkers'
 * operation types: `read`, `write`, `cas`, `enqueue`, `dequeue`, `add`, … If the call throws, the
 * operation is recorded as indeterminate: it may or may not have taken effect.
 */
export function operation<Result>(input: Input, call: Call<Result>): Promise<Result>;
export function operation<Result>(type: string, key: string, call: Call<Result>): Promise<Result>;
export function operation<Result>(
  type: string,
  key: string,
  value: unknown,
  call: Call<Result>,
): Promise<Result>;
export async function operation<Result>(...given: readonly unknown[]): Promise<Result> {
  const call = given.at(-1) as Call<Result>;
  const here = door();
  if (here === undefined) return call();
  const [first, key, value] = given.slice(0, -1);
  const input =
    typeof first === 'string'
      ? { type: first, key, ...(value === undefined ? {} : { value }) }
      : (first as Input);
  const id = here.begin(input);
  try {
    const result = await call();
    const { outcome, output, isMissing } = await seen(result);
    here.end(id, outcome, output, isMissing);
    return result;
  } catch (error) {
    const outcome = error instanceof NoEffect ? 'fail' : 'info';
    here.end(id, outcome, error instanceof Error ? error.message : String(error));
    throw error;
  }
}

interface Answer {
  readonly status: number;
  clone(): { text(): Promise<string> };
}

/**
 * The outcome and output of a result. Those of a `fetch` response come from its status and body.
 */
async function seen(
  result: unknown,
): Promise<{ outcome: 'ok' | 'fail' | 'info'; output: unknown; isMissing?: true }> {
  const isAnswer =
    typeof result === 'object' && result !== null && 'status' in result && 'clone' in result;
  if (!isAnswer) return { outcome: 'ok', output: result };
  const { status } = result as Answer;
  if (status >= 500) return { outcome: 'info', output: `status ${status}` };
  if (status === 404) return { outcome: 'ok', output: null, isMissing: true };
  if (status >= 400) return { outcome: 'fail', output: `status ${status}` };
  const text = await (result as Answer).clone().text();
  try {
    return { outcome: 'ok', output: text === '' ? null : JSON.parse(text) };
  } catch {
    return { outcome: 'ok', output: text };
  }
}
