// `npm run generate`: the lists of protocols, the schema, two tables of the manual and the viewer.

import { writeFileSync } from 'node:fs';
import { writeProtocolLists } from './protocol-lists.mjs';

// The next steps import the lists. If one fails, the mark makes the next start try again.
writeProtocolLists('// Unfinished.\n');
const { schemaText } = await import('../sim/cli/schema/command.ts');
writeFileSync(new URL('../schema/scenario.schema.json', import.meta.url), schemaText());
const pages = [await import('./inconclusive-page.ts'), await import('./calls-page.ts')];
for (const { pagePath, pageText } of pages) writeFileSync(pagePath, pageText());
await import('./build-viewer.mjs');
writeProtocolLists();
