/** Compiles a pair, unless the cache has a build of the same sources. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync } from 'node:fs';
import { extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('../../../', import.meta.url));
const cwd = join(root, 'test/bench/races/programs');

/** Returns the executable and its first arguments. */
export function commandOf(file: string): [string, ...string[]] {
  if (extname(file) === '.py') return ['/usr/bin/python3', '-BS', join(cwd, file)];
  const fresh = join(root, '.cache/races', `building-${process.pid}`);
  const recipes: Record<string, [shared: string, compiler: string, ...args: string[]]> = {
    '.go': ['serve.go', 'go', 'build', '-tags=netgo', '-o', fresh, 'serve.go'],
    '.rs': ['serve.rs', 'rustc', '--edition=2021', '-O', '-o', fresh],
    '.c': ['serve.h', 'cc', '-O2', '-g', '-pthread', '-o', fresh],
  };
  const recipe = recipes[extname(file)];
  if (recipe === undefined) throw new Error(`no compiler for ${file}`);
  const [shared, compiler, ...args] = recipe;
  const hash = createHash('sha256').update(recipe.filter((word) => word !== fresh).join());
  for (const source of [shared, file]) hash.update(readFileSync(join(cwd, source)));
  const folder = join(root, '.cache/races', hash.digest('hex').slice(0, 16));
  const built = join(folder, file.replace('.', '-'));
  if (!existsSync(built)) {
    mkdirSync(folder, { recursive: true });
    execFileSync(compiler, [...args, file], { cwd });
    renameSync(fresh, built);
  }
  return [built];
}
