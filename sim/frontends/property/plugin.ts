/** The fast-check plugin. Unlike a reporter, it sees exactly the runs of its own property. */
import type * as fc from 'fast-check';
import { nextTurn } from '../../support/io/index.ts';
import { Assertion } from './assertion.ts';
import { throwCounterexample } from './counterexample.ts';
import type { Evidence } from './evidence.ts';
import { readOptions } from './options.ts';
import { reportGaps } from './verdict.ts';
import { notePlugin } from './versions.ts';

/** How `plugin` judges a property, and where it saves a failure. */
export interface PluginOptions {
  /** The folder for the files of a failure or a warning. Default `out`. */
  readonly out?: string;
  /** A property whose runs have left any check untested is inconclusive. */
  readonly strict?: boolean | string;
  /** A property that a time limit of fast-check interrupts is inconclusive. */
  readonly requireAllRuns?: boolean;
}

type Generate<T> = (random: fc.Random, runId?: number) => fc.Value<T>;
/** From fast-check 5 on, a run gets a context after its value. */
type Run = (...args: unknown[]) => unknown;

/** A part of `fc.PluginInstance`, which the types of older versions lack. */
interface PluginInstance<T> {
  decorateGenerate(generate: Generate<T>): Generate<T>;
  onAllRunsComplete(details: fc.RunDetails<T>): void;
}

/** The evidence by `fc.RunDetails`, for a property that has a reporter too. */
export const evidenceOfPlugin = new WeakMap<object, Evidence[][]>();

/**
 * For fast-check 4.10 and later: `await fc.assert(property, { plugins: [plugin()] })`. When the
 * property fails, the plugin saves the counterexample's scenario and trace, and throws an Error
 * with its story. When it passes, it warns of what the runs have not tested, or throws if the
 * test is `strict`. In an asynchronous property, it lets the test runner work after each value.
 */
export function plugin(options: PluginOptions = {}): <T>() => PluginInstance<T> {
  const read = readOptions('plugin', options, ['out', 'strict', 'requireAllRuns']);
  notePlugin(read.strict === true || read.requireAllRuns === true);
  return <T>() => {
    let assertion = new Assertion();
    // fast-check waits for the plugins of an asynchronous property only.
    let isAsync = false;
    // Its type would change what TypeScript infers for a list of plugins, so it is not declared.
    const decorateRun =
      (run: Run): Run =>
      (...args) => {
        const result = run(...args);
        isAsync ||= isPromise(result);
        return assertion.hasRuns ? afterTurn(result) : result;
      };
    const instance: PluginInstance<T> = {
      decorateGenerate: (generate) => (random, runId) => {
        assertion = assertion.beginValue(random);
        assertion.strict ||= read.strict === true;
        return generate(random, runId);
      },
      onAllRunsComplete(details): unknown {
        const groups = assertion.groups();
        evidenceOfPlugin.set(details, groups);
        // As a global plugin, it also sees properties without a run. Those are left to fast-check.
        if (details.failed) return throwCounterexample(details, read.out ?? 'out', isAsync);
        if (groups.length > 0) reportGaps(details, read, groups, read.out ?? 'out');
        return undefined;
      },
    };
    return Object.assign(instance, { decorateRun });
  };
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
