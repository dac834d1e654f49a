/**
 * Vitest reports a test that `tagsFilter` rejects as skipped. This runner removes such tests, so
 * that "skipped" counts only the tests of the running tier that could not run. It also loads
 * no file for which CI has no time left.
 */
import { relative } from 'node:path';
import { TestRunner, type RunnerTestFile, type RunnerTestSuite } from 'vitest';
import { endsInTime } from './deadline.ts';
import { withSlashes } from './paths.ts';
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
  private isLeftOut = false;

  override importFile(path: string, source: 'collect' | 'setup'): unknown {
    const { name = '', root } = this.config;
    this.isLeftOut = !endsInTime(name, withSlashes(relative(root, path)));
    return this.isLeftOut ? undefined : super.importFile(path, source);
  }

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
    file.meta.isLeftOut = this.isLeftOut;
    const isEmptied = this.isLeftOut || removeOtherTier(file);
    // A file that never had a test still fails. Vitest collects and runs one file at a time.
    this.config.passWithNoTests = isEmptied;
    if (!isEmptied) return;
    file.mode = 'run';
    Object.assign(TestRunner.getSuiteHooks(file), { beforeAll: [], afterAll: [] });
  }
}
