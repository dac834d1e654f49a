// `node --import` this to run the checkout: its sources through hooks.mjs, all else through tsx.

import { registerHooks } from 'node:module';

await import(import.meta.resolve('tsx'));
const { load, resolve } = await import('./hooks.mjs');
registerHooks({ load, resolve });
