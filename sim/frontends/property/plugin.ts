/** The fast-check plugin. Unlike a reporter, it sees exactly the runs of its own property. */
import * as fc from 'fast-check';
import { nextTurn } from '../../support/io/index.ts';
import { Assertion } from './assertion.ts';
import { currentCall } from './caller.ts';
import { throwCounterexample } from './counterexample.ts';
import { GeneratedScenario } from './generated.ts';
import { readOptions, type PluginOptions } from './options.ts';
import { collectedBy, isOurReporter } from './reporter.ts';
import { Retries } from './retries.ts';
import { Schedule } from './schedule.ts';
import { judgeProperty } from './verdict.ts';

/** @public The entry points of the package import it. */
export { namesOfFastCheck } from './versions.ts';

type Generate<T> = (random: fc.Random, runId?: number) => fc.Value<T>;
/** From fast-check 5 on, a run gets a context after its value. */
type Run = (...args: unknown[]) => unknown;

/** A part of `fc.PluginInstance`, which the types of older versions lack. */
interface PluginInstance<T> {
  decorateGenerate?(generate: Generate<T>): Generate<T>;
  onAllRunsComplete?(details: fc.RunDetails<T>): void;
}

/** fast-check gives all plugins of one property the same store. */
type Store = Pick<Map<symbol, Assertion>, 'get' | 'set'>;
const IN_STORE = Symbol('schism');

/**
 * Options for the verdict of a property, with fast-check 4.10 and later:
 * `await fc.assert(property, { plugins: [plugin({ out: 'traces' })] })`. Schism judges and reports
 * a property without it too.
 */
export function plugin(options: PluginOptions = {}): <T>() => PluginInstance<T> {
  const read = readOptions('plugin', options, ['out', 'strict', 'requireAllRuns']);
  return (...given: unknown[]) => instanceIn(given[1] as Store, read);
}

const installed = new WeakSet<object>();

/**
 * Lets a copy of fast-check judge every property that has runs. An old one has no way to.
 * @public The entry points of the package import it.
 */
export function installIn({ installGlobalPlugin }: Partial<typeof fc>): void {
  if (installGlobalPlugin === undefined || installed.has(installGlobalPlugin)) return;
  installed.add(installGlobalPlugin);
  installGlobalPlugin((_, store) => instanceIn(store as Store, null));
}

installIn(fc);

/** The first instance of a property does the work, with the options of all. */
function instanceIn<T>(store: Store, options: Assertion['options']): PluginInstance<T> {
  const outer = store.get(IN_STORE);
  const assertion = outer ?? new Assertion();
  store.set(IN_STORE, assertion);
  if (options !== null) assertion.options = { ...assertion.options, ...options };
  if (outer !== undefined) return {};
  const mayThrow = currentCall()?.isAssertion !== false;
  // fast-check waits for the plugins of an asynchronous property only.
  let canWait = false;
  // Its type would change what TypeScript infers for a list of plugins, so it is not declared.
  const decorateRun =
    (run: Run): Run =>
    (...args) => {
      if (!assertion.hasGenerated) noteExamples(assertion, args[0]);
      const result = run(...args);
      canWait ||= isPromise(result);
      return assertion.hasRuns ? afterTurn(result) : result;
    };
  const retries = new Retries(store);
  const instance: PluginInstance<T> = {
    decorateGenerate: (generate) => (given, runId) => {
      const random = retries.next(given, assertion.hasRuns);
      assertion.beginValue(random);
      return generate(random, runId);
    },
    onAllRunsComplete(details): unknown {
      retries.end(details, assertion.hasRuns);
      const collected = assertion.collected();
      collectedBy.set(details, collected);
      if (!mayThrow || (assertion.options === null && isForReporter(details))) return undefined;
      const { out = 'out', strict, requireAllRuns } = assertion.options ?? {};
      // A property without a run is left to fast-check.
      if (details.failed) return throwCounterexample(details, out, canWait);
      if (collected.groups.length === 0) return undefined;
      collectedBy.set(details, null);
      return judgeProperty(details, collected, { out, strict, requireAllRuns, canWait });
    },
  };
  return Object.assign(instance, { decorateRun });
}

/** Any reporter tells a failure, but only ours knows what a pass has tested. */
function isForReporter<T>({ failed, runConfiguration }: fc.RunDetails<T>): boolean {
  const reporter = runConfiguration.reporter ?? runConfiguration.asyncReporter;
  return reporter !== undefined && (failed || isOurReporter(reporter));
}

function noteExamples(assertion: Assertion, values: unknown): void {
  for (const value of Array.isArray(values) ? (values as unknown[]) : []) {
    if (value instanceof Schedule || value instanceof GeneratedScenario)
      assertion.addExample(value);
  }
}

function isPromise(result: unknown): result is Promise<unknown> {
  return typeof (result as Partial<Promise<unknown>> | null)?.then === 'function';
}

/**
 * Lets the event loop turn before the next value of an asynchronous property. Vitest 3 fails a test
 * whose worker has not read its messages for a minute.
 */
function afterTurn(result: unknown): unknown {
  if (!isPromise(result)) return result;
  return result.then(async (outcome) => {
    await nextTurn();
    return outcome;
  });
}
