/** Finds a workspace of a monorepo by its path or the name of its package. */
import { readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { isFolder } from '../../../support/io/index.ts';
import { readText } from '../findings.ts';

function below(folder: string): string[] {
  try {
    return readdirSync(folder)
      .filter((one) => !/^(?:\.|node_modules$)/.test(one))
      .map((one) => join(folder, one))
      .filter(isFolder);
  } catch {
    // The mounted data of a database belongs to the user of its container.
    return [];
  }
}

function nameIn(folder: string): string {
  try {
    return String(
      (JSON.parse(readText(join(folder, 'package.json')) ?? '') as { name?: string }).name,
    );
  } catch {
    return '';
  }
}

/** Looks three levels deep, which covers `api`, `apps/api` and `packages/services/api`. */
export function findWorkspace(filter: string, root: string): string | undefined {
  // For pnpm, `api...` also means what it depends on.
  const name = filter.replace(/\.{3}$/, '');
  let level = isFolder(root) ? [root] : [];
  for (let depth = 0; depth < 3; depth++) {
    level = level.flatMap(below);
    const found = level.find(
      (one) => one === resolve(root, name) || `/${nameIn(one)}`.endsWith(`/${name}`),
    );
    if (found !== undefined) return found;
  }
  return undefined;
}
