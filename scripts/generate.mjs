// `npm run generate`: the lists of protocols, the schema, docs/inconclusive.md and the viewer.

import { writeFileSync } from 'node:fs';
import { writeProtocolLists } from './protocol-lists.mjs';

// The next steps import the lists. If one fails, the mark makes the next start try again.
writeProtocolLists('// Unfinished.\n');
const { schemaText } = await import('../sim/cli/schema/command.ts');
writeFileSync(new URL('../schema/scenario.schema.json', import.meta.url), schemaText());
const { pagePath, pageText } = await import('./inconclusive-page.ts');
writeFileSync(pagePath, pageText());
await import('./build-viewer.mjs');
writeProtocolLists();
