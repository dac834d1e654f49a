/** How the tests run: every file under test/ whose name ends in .test.ts, two workers at most. */
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import manifest from './package.json' with { type: 'json' };
import { noticeProtocols } from './scripts/protocol-lists.mjs';

noticeProtocols();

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
const core =
  'protocols|invariants|sim/(?:engine|support/values|faults|history|scenario|trace|search|programs/(?:cluster|node|stand-ins)|compiled)';
const sources = new RegExp(`^${root.replaceAll(/\W/g, '\\$&')}(?:${core})/`);

/**
 * V8 compiles the same code anew for each protocol that passes through it, which is a quarter of
 * all processor time. So it compiles later and inlines less; after Node 20 the first flag is gone.
 */
const v8 = [
  ...(process.version.startsWith('v20.') ? ['--interrupt-budget=300000'] : []),
  '--max-inlined-bytecode-size-cumulative=300',
  '--max-semi-space-size=64',
];

/** Node loads the core itself: vitest makes every use of an import a call of a getter. */
export const nativeCore = {
  execArgv: ['--import', new URL('scripts/sources/register.mjs', import.meta.url).href, ...v8],
  // Progress depends on the wall clock, and tests compare standard error.
  env: { SCHISM_PROGRESS: '0' },
  server: { deps: { external: [sources] } },
};

export default defineConfig({
  resolve: { alias: own },
  test: {
    include: ['test/**/*.test.ts'],
    pool: 'forks',
    ...nativeCore,
    maxWorkers: 2,
    // Modules keep no state that a test could leave behind, so files share what is loaded.
    isolate: false,
    testTimeout: 120_000,
    hookTimeout: 120_000,
  },
});
