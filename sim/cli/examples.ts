/** The examples of the help name files that are there, wherever it is read. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packageRoot } from '../package/index.ts';
import { quoted } from './terminal/index.ts';

/** Outside of the repository, shipped scenarios are named where the package has them. */
export function withExamplesFound(help: string): string {
  const folders = ['.', 'node_modules/schism', fileURLToPath(packageRoot())];
  return help.replaceAll(/(?<= )scenarios\/[\w/-]+\.yaml/g, (path) =>
    quoted(folders.map((folder) => join(folder, path)).find(existsSync) ?? path),
  );
}
