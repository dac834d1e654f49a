/** The files of a program's project, below /app. Nothing else of the host can be read. */
import fs from 'node:fs';
import { contentOf, type Content } from '../../disk/content.ts';
import { running } from '../../runtime.ts';

const ROOT = '/app/';

/** The places on the host that a path below /app may mean. */
function placesOf(path: string): readonly string[] {
  const rest = path.slice(ROOT.length);
  const { folders } = running().startOptions;
  const isPackaged = /^node_modules(?:\/|$)/.test(rest);
  return (isPackaged ? folders : folders.slice(0, 1)).map((one) => `${one}/${rest}`);
}

function find(path: string): { readonly place: string; readonly stats: fs.Stats } | null {
  for (const place of placesOf(path)) {
    const stats = fs.statSync(place, { throwIfNoEntry: false });
    if (stats !== undefined) return { place, stats };
  }
  return null;
}

/** Null: the project has nothing of that name. */
export function packagedKind(path: string): 'file' | 'directory' | null {
  const stats = find(path)?.stats;
  if (stats?.isDirectory() === true) return 'directory';
  return stats?.isFile() === true ? 'file' : null;
}

/** Read once for each process, because an upgrade may bring another project. */
export function packagedContent(path: string): Content {
  const { modules } = running().own;
  const key = `shipped ${path}`;
  if (!modules.has(key)) {
    const found = find(path);
    const bytes = found?.stats.isFile() === true ? fs.readFileSync(found.place) : Buffer.alloc(0);
    modules.set(key, contentOf(bytes));
  }
  return modules.get(key) as Content;
}

export function packagedNames(path: string): readonly string[] {
  const found = find(`${path}/`);
  return found?.stats.isDirectory() === true ? fs.readdirSync(found.place) : [];
}
