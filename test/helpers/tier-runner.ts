/**
 * Vitest reports a test that `tagsFilter` rejects as skipped. This runner removes such tests, so
 * that "skipped" counts only the tests of the running tier that could not run.
 */
import { TestRunner, type RunnerTestFile, type RunnerTestSuite } from 'vitest';
import { hasOnlySlowTests } from './tiers.ts';

function hasQuickTest({ tasks }: RunnerTestSuite): boolean {
  return tasks.some((task) =>
    task.type === 'suite' ? hasQuickTest(task) : task.tags?.includes('slow') !== true,
  );
}

/** Returns whether the suite had tests, and all were of the other tier. */
function removeOtherTier(suite: RunnerTestSuite): boolean {
  if (suite.tasks.length === 0) return false;
  suite.tasks = suite.tasks.filter((task) =>
    task.type === 'suite' ? !removeOtherTier(task) : TestRunner.matchesTags(task.tags ?? []),
  );
  return suite.tasks.length === 0;
}

export default class TierRunner extends TestRunner {
  /** Vitest assigns this after construction. It sends the tests to the reporters. */
  declare onCollected: (files: RunnerTestFile[]) => unknown;
  private report: TierRunner['onCollected'] | undefined;

  onBeforeCollect(): void {
    const report = (this.report ??= this.onCollected);
    this.onCollected = (files) => {
      for (const file of files) this.keepOwnTier(file);
      return report(files);
    };
  }

  private keepOwnTier(file: RunnerTestFile): void {
    if (hasQuickTest(file) && hasOnlySlowTests(file.filepath)) {
      throw new Error(`${file.name} has quick tests, which run only if it imports \`test\``);
    }
    const isEmptied = removeOtherTier(file);
    // A file that never had a test still fails. Vitest collects and runs one file at a time.
    this.config.passWithNoTests = isEmptied;
    if (!isEmptied) return;
    file.mode = 'run';
    Object.assign(TestRunner.getSuiteHooks(file), { beforeAll: [], afterAll: [] });
  }
}
