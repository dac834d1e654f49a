/** The entry of a worker thread that runs from source. Node 20 needs a loader for TypeScript. */
import { register as registerRequire } from 'tsx/cjs/api';
import { register } from 'tsx/esm/api';
import { addHooks } from '../../../scripts/sources/add-hooks.mjs';

register();
// A user's module in a folder without `"type": "module"` is loaded by require.
registerRequire();
await addHooks(new URL('../../../scripts/sources/hooks.mjs', import.meta.url));
await (await import('./worker.ts')).start();
