/** The entry of a worker thread that runs from source. Users' TypeScript needs tsx. */
import { registerHooks } from 'node:module';
import { register as registerRequire } from 'tsx/cjs/api';
import { register } from 'tsx/esm/api';

register();
// A user's module in a folder without `"type": "module"` is loaded by require.
registerRequire();
const hooks = new URL('../../../scripts/sources/hooks.mjs', import.meta.url);
const { load, resolve } = await import(hooks.href);
registerHooks({ load, resolve });
await (await import('./worker.ts')).start();
