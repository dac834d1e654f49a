/** The settings of the quick tests, with a runner that takes its work from the script. */
import { unitTests } from '../../vitest.config.ts';

const quick = unitTests('quick', [], '!slow');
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
