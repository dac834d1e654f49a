/** One project for each tier of tests. `--mode` selects a part of them (`test/helpers/sets.ts`). */
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import manifest from './package.json' with { type: 'json' };
import { noticeProtocols } from './scripts/protocol-lists.mjs';
import { fillCache } from './scripts/sources/cache.mjs';
import { LongestFirst } from './test/helpers/longest-first.ts';
import { filesOf } from './test/helpers/sets.ts';

noticeProtocols();
await fillCache();

/** What a test imports by the package's name is the source here, not what was last built of it. */
const own = Object.entries(manifest.exports).flatMap(([name, target]) => {
  if (typeof target === 'string') return [];
  const source = target.default.replace('./dist/', './').replace(/\.js$/, '.ts');
  const replacement = fileURLToPath(new URL(source, import.meta.url)).replace('*', '$1');
  const pattern = name.replace('.', manifest.name).replace('*', '(.+)');
  // As text it would also stand for whatever begins with it.
  return [{ find: new RegExp(`^${pattern}$`), replacement }];
});

const root = fileURLToPath(new URL('.', import.meta.url)).replaceAll('\\', '/');

/** Node loads the sources itself: vitest makes every use of an import a call of a getter. */
const sources = new RegExp(`^${root.replaceAll(/\W/g, '\\$&')}(?:sim|protocols|invariants)/`);

/**
 * V8 compiles the same code anew for each protocol that passes through it, which is a quarter of
 * all processor time. So it inlines less.
 */
const v8 = ['--max-inlined-bytecode-size-cumulative=300', '--max-semi-space-size=64'];

const common = {
  pool: 'forks',
  runner: 'test/helpers/tier-runner.ts',
  // Modules keep no state that a test could leave behind, so files share what is loaded.
  isolate: false,
  server: { deps: { external: [sources] } },
  execArgv: ['--import', new URL('scripts/sources/register.mjs', import.meta.url).href, ...v8],
  // Progress and the workers of a property depend on the wall clock.
  env: { SCHISM_PROGRESS: '0', SCHISM_PROPERTY_JOBS: '1' },
};

export const unitTests = (name: string, include: string[], tags: string, more: object = {}) => ({
  resolve: { alias: own },
  test: {
    ...common,
    name,
    include,
    tags: [{ name: 'slow' }],
    tagsFilter: [tags],
    testTimeout: 120_000,
    hookTimeout: 120_000,
    ...more,
  },
});

const outsideTests = (include: string[]) => ({
  resolve: { alias: own },
  test: {
    ...common,
    name: 'outside',
    include,
    globalSetup: 'test/outside/setup.ts',
    setupFiles: 'test/outside/fresh-helpers.ts',
    // Only a guard against hangs: installs and builds are slow on a busy host.
    testTimeout: 400_000,
    hookTimeout: 400_000,
  },
});

export default defineConfig(({ mode }) => {
  const { quick, slow, outside } = filesOf(mode);
  const projects = [
    unitTests('quick', quick, '!slow'),
    unitTests('slow', slow, 'slow', { globalSetup: 'test/helpers/slow-setup.ts' }),
    outsideTests(outside),
  ];
  return {
    test: {
      maxWorkers: 2,
      sequence: { sequencer: LongestFirst },
      projects: projects.filter(({ test }) => test.include.length > 0),
    },
  };
});
