// `npm run generate`: the lists of protocols, the schema for editors and the viewer's page.

import { writeFileSync } from 'node:fs';
import { writeProtocolLists } from './protocol-lists.mjs';

// What follows imports the lists. If a protocol does not compile, the next start tries again.
writeProtocolLists('// Unfinished.\n');
const { schemaText } = await import('../sim/cli/schema/command.ts');
writeFileSync(new URL('../schema/scenario.schema.json', import.meta.url), schemaText());
await import('./build-viewer.mjs');
writeProtocolLists();
