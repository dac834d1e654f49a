#!/usr/bin/env node
/** The entry point of the command line. */
import { quickStart } from './quick.ts';

const isBuilt = import.meta.url.endsWith('.js');
const quick = isBuilt ? quickStart(`${import.meta.dirname}/bundle.cjs`) : null;
await (quick ?? (await import('./start.ts'))).start();
