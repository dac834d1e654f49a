/** Maps real paths to the paths that programs see, so that no real path affects a run. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { leadsOutside, relativePath } from '../../../support/io/index.ts';

/** The project, which programs see as `/app`, and its ancestors that have a `node_modules`. */
export type Folders = readonly [root: string, ...above: string[]];

/** The ancestors of `path` that contain an entry `name`, nearest first. */
export function foldersWith(name: string, path: string): string[] {
  const folder = dirname(path);
  if (folder === path) return [];
  return [...(existsSync(join(folder, name)) ? [folder] : []), ...foldersWith(name, folder)];
}

export function foldersOf(file: string): Folders {
  const [root = dirname(file)] = foldersWith('package.json', file);
  return [root, ...foldersWith('node_modules', root)];
}

/** The installed package that contains a file; null for the user's own files. */
export function packageOf(path: string, [root]: Folders): string | null {
  const way = relativePath(root, path);
  // If the project is itself an installed package, its dependencies are its siblings.
  const whole = leadsOutside(way) ? path.replaceAll(sep, '/') : `/${way}`;
  return /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(whole)?.[1] ?? null;
}

/** The simulated path of a file: `/app/src/worker.ts`, `/app/node_modules/redlock/index.js`. */
export function placeOf(path: string, folders: readonly string[]): string {
  const ways = folders.map((folder) => relativePath(folder, path));
  const [own = ''] = ways;
  if (!leadsOutside(own)) return `/app/${own}`;
  const installed = ways.find((way) => way.startsWith('node_modules/'));
  return `/app/${installed ?? linked(path) ?? own.replace(/^(?:(?:\.\.|[A-Za-z]:)?\/)+/, '')}`;
}

/** Another package of a workspace appears at its symbolic link in `node_modules`. */
function linked(path: string): string | null {
  for (const folder of foldersWith('package.json', path)) {
    const manifest = readFileSync(join(folder, 'package.json'), 'utf8');
    const name = /"name"\s*:\s*"([^"]+)"/.exec(manifest)?.[1];
    if (name !== undefined) return `node_modules/${name}/${relativePath(folder, path)}`;
  }
  return null;
}

/** The inverse of `placeOf`: the real path of a simulated path under /app. */
export function pathOf(place: string, folders: Folders): string {
  const way = place.slice('/app/'.length);
  const paths = way.startsWith('node_modules/') ? folders.map((one) => join(one, way)) : [];
  return (
    paths.find((path) => existsSync(path) || existsSync(`${path}.js`)) ?? join(folders[0], way)
  );
}
