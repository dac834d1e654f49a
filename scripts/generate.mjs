// `npm run generate`: the lists of protocols, the schema, pages of the manual and the viewer.

import { writeFileSync } from 'node:fs';
import { writeProtocolLists } from './protocol-lists.mjs';

// The next steps import the lists. If one fails, the mark makes the next start try again.
writeProtocolLists('// Unfinished.\n');
const { schemaText } = await import('../sim/cli/schema/command.ts');
writeFileSync(new URL('../schema/scenario.schema.json', import.meta.url), schemaText());
const { generatedPages } = await import('./reference/pages.ts');
for (const { path, text } of generatedPages) {
  writeFileSync(new URL(`../${path}`, import.meta.url), await text());
}
await import('./build-viewer.mjs');
writeProtocolLists();
