// `node --import` this to run the checkout: its sources through hooks.mjs, all else through tsx.

import { register } from 'node:module';

await import(import.meta.resolve('tsx'));
register('./hooks.mjs', import.meta.url);
