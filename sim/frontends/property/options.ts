/** Reads the options of the arbitraries and of the plugin. */
import type { StatedBounds } from '../../engine/index.ts';
import { testOptions, unknownOptions } from '../../pipeline/index.ts';
import type { OptionName, TestOptions } from '../../pipeline/index.ts';
import { shapeProblems } from '../../scenario/index.ts';
import { UsageError } from '../../support/io/index.ts';
import { warn } from './evidence.ts';

/** The options that `schedules` and `scenarios` share with `search()`. */
export interface PropertyOptions {
  /** Invariants that are not checked, in addition to those that the scenario skips. */
  readonly skip?: readonly string[];
  /** Each replaces the same one of the scenario's `bounds`: `{ crashes: 1, restarts: 0 }`. */
  readonly bounds?: StatedBounds;
  /** Replaces the scenario's `strict`: thin evidence makes the property inconclusive too. */
  readonly strict?: boolean | string;
  /** A property that a time limit of fast-check interrupts is inconclusive. */
  readonly requireAllRuns?: boolean;
  /**
   * A folder whose failures every property tries first, relative to the working directory. New
   * failures are added to it.
   */
  readonly regressions?: string;
}

/** How `plugin` judges a property, and where it saves a failure. */
export interface PluginOptions {
  /** The folder for the files of a failure or a warning. Default `out`. */
  readonly out?: string;
  /** Thin evidence makes the property inconclusive too. It includes `requireAllRuns`. */
  readonly strict?: boolean | string;
  /** A property that a time limit of fast-check interrupts is inconclusive. */
  readonly requireAllRuns?: boolean;
}

export const PROPERTY_OPTIONS = [
  'skip',
  'bounds',
  'strict',
  'requireAllRuns',
  'regressions',
] as const;

export function warnOfUnknown(entryPoint: string, given: object, known: readonly string[]): void {
  for (const message of unknownOptions(entryPoint, given, known)) warn(message);
}

/** Validates the `shared` options, and warns of any that is neither among them nor in `own`. */
export function readOptions(
  entryPoint: string,
  given: object,
  shared: readonly OptionName[],
  own: readonly string[] = [],
): TestOptions {
  warnOfUnknown(entryPoint, given, [...shared, ...own]);
  const entries = Object.entries(given).filter(([name]) => shared.includes(name as OptionName));
  const options = Object.fromEntries(entries);
  const parsed = testOptions.safeParse(options);
  if (parsed.success) return parsed.data;
  const problems = shapeProblems(testOptions, options).map(
    ({ path, message }) => `${path.join('.')}: ${message}`,
  );
  throw new UsageError(`the options of ${entryPoint} cannot be used\n${problems.join('\n')}`);
}
