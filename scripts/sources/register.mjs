// `node --import` this to run the checkout: its sources through hooks.mjs, all else through tsx.

import { addHooks } from './add-hooks.mjs';

await import(import.meta.resolve('tsx'));
await addHooks(new URL('./hooks.mjs', import.meta.url));
