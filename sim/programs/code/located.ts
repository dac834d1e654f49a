/** Where files are, as programs see it: no path of this machine gets into a run. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';

/** The project, which programs know as `/app`, and the folders above it that have packages. */
export type Folders = readonly [root: string, ...above: string[]];

const between = (from: string, to: string) => relative(from, to).replaceAll(sep, '/');

/** The folders above a path in which there is something of that name, the nearest first. */
export function foldersWith(name: string, path: string): string[] {
  const folder = dirname(path);
  if (folder === path) return [];
  return [...(existsSync(join(folder, name)) ? [folder] : []), ...foldersWith(name, folder)];
}

export function foldersOf(file: string): Folders {
  const [root = dirname(file)] = foldersWith('package.json', file);
  return [root, ...foldersWith('node_modules', root)];
}

/** The installed package to which a file belongs; null: it is the user's own. */
export function packageOf(path: string, [root]: Folders): string | null {
  const way = between(root, path);
  // A project that is installed itself has its packages beside it.
  const whole = way.startsWith('../') ? path.replaceAll(sep, '/') : `/${way}`;
  return /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(whole)?.[1] ?? null;
}

/** `/app/src/worker.ts`, `/app/node_modules/redlock/index.js` */
export function placeOf(path: string, folders: readonly string[]): string {
  const ways = folders.map((folder) => between(folder, path));
  const [own = ''] = ways;
  if (!own.startsWith('../')) return `/app/${own}`;
  const installed = ways.find((way) => way.startsWith('node_modules/'));
  return `/app/${installed ?? linked(path) ?? own.replace(/^(?:\.\.\/)+/, '')}`;
}

/** Another package of a workspace is seen where the link to it is. */
function linked(path: string): string | null {
  for (const folder of foldersWith('package.json', path)) {
    const manifest = readFileSync(join(folder, 'package.json'), 'utf8');
    const name = /"name"\s*:\s*"([^"]+)"/.exec(manifest)?.[1];
    if (name !== undefined) return `node_modules/${name}/${between(folder, path)}`;
  }
  return null;
}

/** The other way round: where a place below /app is on this machine. */
export function pathOf(place: string, folders: Folders): string {
  const way = place.slice('/app/'.length);
  const paths = way.startsWith('node_modules/') ? folders.map((one) => join(one, way)) : [];
  return (
    paths.find((path) => existsSync(path) || existsSync(`${path}.js`)) ?? join(folders[0], way)
  );
}
