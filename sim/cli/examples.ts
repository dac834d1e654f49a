/** Makes the example paths in the help valid in any working directory. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packageRoot } from '../support/package/index.ts';
import { quoted } from './terminal/index.ts';

/** Outside the repository, replaces a shipped scenario's path with its path in the package. */
export function withExamplesFound(help: string): string {
  const folders = ['.', 'node_modules/schism', fileURLToPath(packageRoot())];
  return help.replaceAll(/(?<= )scenarios\/[\w/-]+\.yaml/g, (path) =>
    quoted(folders.map((folder) => join(folder, path)).find(existsSync) ?? path),
  );
}
