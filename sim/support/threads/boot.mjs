/** The entry of a worker thread that runs from source. Node 20 needs a loader for TypeScript. */
import { register as registerRequire } from 'tsx/cjs/api';
import { register } from 'tsx/esm/api';

register();
// A user's module in a folder without `"type": "module"` is loaded by require.
registerRequire();
const scripts = new URL('../../../scripts/sources/', import.meta.url);
const { addHooks } = await import(`${scripts.href}add-hooks.mjs`);
await addHooks(new URL('hooks.mjs', scripts));
await (await import('./worker.ts')).start();
