/** The settings of the quick tests, with a runner that takes its work from the script. */
import type { TestProjectInlineConfiguration } from 'vitest/config';
import base from '../../vitest.config.ts';

const quick = base.test?.projects?.[0] as TestProjectInlineConfiguration;
const runner = 'scripts/mutation/runner.ts';

export default {
  ...quick,
  test: {
    ...quick.test,
    runner,
    // Vitest starts a worker only if it has a file to run.
    include: [runner],
    disableConsoleIntercept: true,
    experimental: { fsModuleCache: true, fsModuleCachePath: '.cache/vitest' },
  },
};
