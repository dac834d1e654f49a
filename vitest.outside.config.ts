/** `npm run test:outside`: the tests that install packages, start servers or compile. */
import { defineConfig } from 'vitest/config';
import { nativeCore } from './vitest.config.ts';

export default defineConfig({
  test: {
    include: ['test/outside/**/*.outside.ts'],
    pool: 'forks',
    ...nativeCore,
    globalSetup: 'test/outside/setup.ts',
    maxWorkers: 2,
    // Only a guard against hangs: installs and builds are slow on a busy host.
    testTimeout: 400_000,
    hookTimeout: 400_000,
  },
});
