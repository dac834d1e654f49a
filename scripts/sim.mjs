// `npm run sim`: runs the command line from the current sources. It bundles them first, if one has
// changed.

import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { currentBundle } from './bundle/current.mjs';

const root = join(import.meta.dirname, '..');
const folder = await currentBundle();
if (folder === null) await import('./sources/register.mjs');
const main = folder === null ? join(root, 'sim/cli/main.ts') : join(folder, 'sim/cli/main.js');
await import(pathToFileURL(main).href);
