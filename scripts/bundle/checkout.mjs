// Writes the bundle of the checkout's sources into the folder that the argument names.

import { writeBundle } from './bundle.mjs';

await writeBundle(String(process.argv[2]));
