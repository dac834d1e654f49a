// `npm run build`: compiles the sources into dist/, and bundles the command line beside its entry.

import { execSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { bundleCli } from './bundle-cli.mjs';
import { noticeProtocols } from './protocol-lists.mjs';
import { writeRequireEntries } from './require-entries.mjs';

noticeProtocols();
const root = join(import.meta.dirname, '..');
rmSync(join(root, 'dist'), { recursive: true, force: true });
execSync('tsc -p tsconfig.build.json', { cwd: root, stdio: 'inherit' });
writeRequireEntries(root);
await bundleCli(join(root, 'dist/sim/cli'));
