// Writes the bundle of `npm run sim` into the folder that the argument names.

import { readSources, writeBundle } from './bundle.mjs';

await writeBundle(String(process.argv[2]), readSources(), true);
