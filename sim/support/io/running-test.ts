/** Reads the name and the timeout of the running test. No runner has an API for that. */
import { realMs, realMsAt } from './real-time.ts';
import { nodeTestTimeout, runningNodeTest } from './node-test.ts';

export interface RunnerTimeout {
  readonly ms: number;
  /** The value of `realMs()` from which it counts. */
  readonly since: number;
  /** The runner has a timeout but does not reveal it, so this is the usual default. */
  readonly isAssumed: boolean;
}

/** A test or a suite of any runner. */
interface Named {
  readonly name?: string;
  readonly concurrent?: boolean;
  readonly parent?: Named | null;
  readonly suite?: Named;
}

interface VitestTask extends Named {
  readonly timeout?: number;
  readonly result?: {
    readonly startTime?: number;
    readonly retryCount?: number;
    readonly repeatCount?: number;
    readonly hooks?: Readonly<Record<string, string>>;
  };
}

interface VitestWorker {
  readonly filepath?: string;
  readonly current?: VitestTask;
  readonly config?: { readonly hookTimeout?: number };
}

interface JestState {
  readonly testTimeout?: number;
  readonly currentlyRunningTest?: {
    readonly timeout?: number;
    readonly concurrent?: boolean;
    readonly invocations?: number;
  } | null;
}

type Globals = Readonly<Record<string | symbol, unknown>>;

const USUAL_MS = 5000;

/** Null without a timeout, which is the default of `node --test`. */
export function runnerTimeout(options: unknown): RunnerTimeout | null {
  const globals = globalsOf(options);
  const vitest = globals['__vitest_worker__'] as VitestWorker | undefined;
  const jest = bySymbol(globals, 'JEST_STATE_SYMBOL') as JestState | undefined;
  const read = jest ? ofJest(jest) : (ofVitest(vitest) ?? ofNode());
  if (read !== null) return read.ms > 0 && read.ms < Infinity ? read : null;
  // Mocha and Jasmine define `it`.
  const hasRunner = (vitest ?? jest ?? globals['it']) !== undefined;
  return hasRunner ? { ms: USUAL_MS, since: realMs(), isAssumed: true } : null;
}

/** Where a runner does not reveal when its test began, the timeout counts from the first call. */
export function startTestClock(made: unknown): void {
  const globals = globalsOf(made);
  const jest = bySymbol(globals, 'JEST_STATE_SYMBOL') as JestState | undefined;
  if (jest) ofJest(jest);
  else ofVitest(globals['__vitest_worker__'] as VitestWorker | undefined);
}

interface RunningTest {
  readonly file: string;
  /** Its own name, and those of its suites. */
  readonly names: readonly string[];
}

/** Null if the runner does not tell, as among concurrent tests. `made` is an object of the test. */
export function runningTest(made: unknown): RunningTest | null {
  const globals = globalsOf(made);
  const vitest = globals['__vitest_worker__'] as VitestWorker | undefined;
  const jest = bySymbol(globals, 'JEST_STATE_SYMBOL') as JestState | undefined;
  if (jest !== undefined) {
    const matchers = bySymbol(globals, '$$jest-matchers-object');
    const { state } = Object(matchers) as { state?: { testPath?: string } };
    return located(jest.currentlyRunningTest, state?.testPath);
  }
  return vitest
    ? located(vitest.current, vitest.filepath)
    : located(runningNodeTest(), process.argv[1]);
}

interface Draws {
  /** A repeat is meant to try something new, and a retry is not. */
  readonly repeat: number;
  readonly values: unknown[];
  retry: number;
  next: number;
}

const draws = new WeakMap<object, Map<string, Draws>>();

/**
 * The value of `draw`, or in a retry the one that this call got in the test's first attempt. With a
 * new seed, a retry would hide the violation. `made` is an object of the test, and `what` names the
 * kind of value.
 */
export function keptInRetries<Value>(made: unknown, what: string, draw: () => Value): Value {
  const globals = globalsOf(made);
  const jest = (bySymbol(globals, 'JEST_STATE_SYMBOL') as JestState | undefined)
    ?.currentlyRunningTest;
  const vitest = (globals['__vitest_worker__'] as VitestWorker | undefined)?.current;
  const test = jest ?? vitest;
  if (test === undefined) return draw();
  const { retryCount: retry = jest?.invocations ?? 0, repeatCount: repeat = 0 } =
    vitest?.result ?? {};
  const ofTest = draws.get(test) ?? new Map<string, Draws>();
  const earlier = ofTest.get(what);
  const kept = earlier?.repeat === repeat ? earlier : { repeat, retry, values: [], next: 0 };
  draws.set(test, ofTest.set(what, kept));
  if (kept.retry !== retry) Object.assign(kept, { retry, next: 0 });
  return (kept.values[kept.next++] ??= draw()) as Value;
}

function located(test: Named | null | undefined, file: string | undefined): RunningTest | null {
  if (!test || test.concurrent === true || file === undefined) return null;
  const namesOf = (one?: Named | null): string[] =>
    one ? [one.name ?? '', ...namesOf(one.parent ?? one.suite)] : [];
  return { file, names: namesOf(test) };
}

function bySymbol(globals: Globals, name: string): unknown {
  const symbol = Object.getOwnPropertySymbols(globals).find((one) => one.description === name);
  return symbol && globals[symbol];
}

/** Jest gives a test its own globals. An object that the test has made leads to them. */
function globalsOf(options: unknown): Globals {
  const maker: unknown = Object(options).constructor?.constructor;
  if (typeof maker !== 'function' || maker === Function) return globalThis;
  return (maker as (body: string) => () => Globals)('return globalThis')();
}

/** Among concurrent tests, the current one may be any. */
function ofVitest(worker: VitestWorker | undefined): RunnerTimeout | null {
  const task = worker?.current;
  if (task?.timeout === undefined || task.concurrent === true) return null;
  const { startTime, retryCount = 0, repeatCount = 0, hooks } = task.result ?? {};
  const attempt = retryCount + repeatCount;
  // Vitest reveals the configured timeout of hooks, but not one that a hook sets for itself.
  if (hooks?.['beforeEach'] === 'run' || hooks?.['afterEach'] === 'run')
    return {
      ms: worker?.config?.hookTimeout ?? USUAL_MS,
      since: realMs(),
      isAssumed: true,
    };
  // The timeout leaves out hooks and earlier attempts, and `startTime` does not.
  const isExact = startTime !== undefined && attempt === 0 && hooks === undefined;
  const since = isExact ? realMsAt(startTime) : firstCallIn(task, attempt);
  return { ms: task.timeout, since, isAssumed: false };
}

function ofJest({ currentlyRunningTest: test, testTimeout }: JestState): RunnerTimeout | null {
  if (!test || test.concurrent === true || testTimeout === undefined) return null;
  const since = firstCallIn(test, test.invocations ?? 0);
  return { ms: test.timeout || testTimeout, since, isAssumed: false };
}

function ofNode(): RunnerTimeout | null {
  const timeout = nodeTestTimeout();
  return timeout ? { ...timeout, isAssumed: false } : null;
}

const firstCalls = new WeakMap<object, number[]>();

/** Several searches in one attempt of a test share its timeout. */
function firstCallIn(test: object, attempt: number): number {
  const times = firstCalls.get(test) ?? [];
  firstCalls.set(test, times);
  return (times[attempt] ??= realMs());
}
