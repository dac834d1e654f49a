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
    testTimeout: 120_000,
    hookTimeout: 120_000,
  },
});
