/** Finds the running test of `node:test` and its timeouts. The runner has no API for that. */
import { createHook } from 'node:async_hooks';
import { realMs } from './real-time.ts';

interface NodeTest {
  readonly name?: string;
  readonly timeout?: number | null;
  /** A value of `process.hrtime.bigint()`. */
  readonly startTime?: bigint | null;
  readonly parent?: NodeTest | null;
  readonly parentTest?: NodeTest | null;
}

/** The timeout that ends first, of the test and its suites. */
export function nodeTestTimeout(): { readonly ms: number; readonly since: number } | undefined {
  if (!isRunning()) return undefined;
  const all: { ms: number; since: number }[] = [];
  const now = process.hrtime.bigint();
  for (let test = currentTest(); test; test = test.parent) {
    const passedMs = Number(now - (test.startTime ?? now)) / 1e6;
    all.push({ ms: test.timeout ?? 0, since: realMs() - passedMs });
  }
  return all.filter(({ ms }) => ms > 0).toSorted((a, b) => a.since + a.ms - b.since - b.ms)[0];
}

export function runningNodeTest(): NodeTest | null | undefined {
  return isRunning() ? currentTest() : null;
}

/** Otherwise a hook would start the runner, which then prints a report. */
function isRunning(): boolean {
  const { moduleLoadList = [] } = process as { moduleLoadList?: string[] };
  const isLoaded = moduleLoadList.includes('NativeModule internal/test_runner/harness');
  return isLoaded && process.listeners('beforeExit').some(({ name }) => name === 'exitHandler');
}

/** A new hook is an async resource that points to its test, even among concurrent tests. */
function currentTest(): NodeTest | null | undefined {
  const created: NodeTest[] = [];
  const watch = createHook({ init: (_id, _type, _cause, resource) => void created.push(resource) });
  watch.enable();
  try {
    process.getBuiltinModule('node:test').afterEach(() => {});
  } finally {
    watch.disable();
  }
  return created.find(({ parentTest }) => parentTest)?.parentTest;
}
