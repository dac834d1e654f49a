/** The packed package, as the global set-up installed it once. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inject } from 'vitest';

/** Gives a folder what `npm install --save-dev` of the tarball gives an empty project. */
export function copyInstalled(folder: string): void {
  const installed = inject('installed');
  const options = { recursive: true, verbatimSymlinks: true };
  cpSync(join(installed, 'node_modules'), join(folder, 'node_modules'), options);
  // npm has recorded the tarball by a path that is relative to the other folder.
  const manifest = readFileSync(join(installed, 'package.json'), 'utf8');
  const moved = manifest.replace(/"file:[^"]*"/, () => JSON.stringify(`file:${inject('tarball')}`));
  writeFileSync(join(folder, 'package.json'), moved);
}
