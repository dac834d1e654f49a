/** Where a worker thread begins that runs our sources: Node 20 reads TypeScript with help only. */
import { register as registerHooks } from 'node:module';
import { register as registerRequire } from 'tsx/cjs/api';
import { register } from 'tsx/esm/api';

register();
// A user's module in a folder without `"type": "module"` is loaded by require.
registerRequire();
registerHooks('../../scripts/sources/hooks.mjs', import.meta.url);
await import('./worker.ts');
